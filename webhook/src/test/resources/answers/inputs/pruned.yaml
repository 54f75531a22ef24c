# ?delete=Ingress/shop/api
---
