# ?delete=Profile/fleet/kyverno-next
---
