# Goes after values-replicated.yaml of e52a50a0, whose two partitions this mode refuses.
mode: server
gateway: {partitions: 1}
