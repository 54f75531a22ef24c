# ?delete=Target/fleet/nowhere
---
