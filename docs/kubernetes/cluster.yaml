apiVersion: v1
kind: ConfigMap
metadata:
  name: hotpair
data:
  cluster.properties: |
    hotpair.cluster = exchange-1
    hotpair.channel = unicast
    hotpair.nodes = 0=hotpair-node-0.hotpair,1=hotpair-node-1.hotpair
    hotpair.watchdog.host = hotpair-watchdog-0.hotpair
    hotpair.key.file = /etc/hotpair-key/cluster.key
    hotpair.node.id = hostname
    # Without these two lines, the nodes run the sample order book.
    #hotpair.service = my.Engine
    #hotpair.service.jar = /opt/service/*
    hotpair.dir = /data/hotpair
    # This is safe only because the volumes are ReadWriteOncePod.
    hotpair.volume.single = true
    hotpair.status.listen = 0.0.0.0:8421
    # For cores that other pods use too. See docs/operate/tuning.md for dedicated cores.
    hotpair.idle = wait
    hotpair.watchdog.idle = wait
    hotpair.patience.floor.us = 200000
  gateway.properties: |
    hotpair.cluster = exchange-1
    hotpair.channel = unicast
    hotpair.nodes = 0=hotpair-node-0.hotpair,1=hotpair-node-1.hotpair
    hotpair.watchdog.host = hotpair-watchdog-0.hotpair
    hotpair.key.file = /etc/hotpair-key/cluster.key
    hotpair.gateway.listen = 0.0.0.0:9870
    hotpair.gateway.status.listen = 0.0.0.0:9871
    hotpair.gateway.users = alice=session:alice
    hotpair.gateway.passwords = /etc/hotpair-passwords/passwords
---
apiVersion: v1
kind: Service
metadata:
  name: hotpair
spec:
  clusterIP: None
  # A pod becomes ready only after the others have reached it by its name.
  publishNotReadyAddresses: true
  selector:
    member-of: hotpair
  ports:
    - name: status
      port: 8421
---
# Hotpair tolerates one failure at a time, so the nodes and the watchdog share one budget.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hotpair
spec:
  minAvailable: 2
  selector:
    matchLabels:
      member-of: hotpair
