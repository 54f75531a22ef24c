# ?delete=release/fleet/vector
---
