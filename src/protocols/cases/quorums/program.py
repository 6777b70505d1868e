# A client writes to three replicas and reads back, waiting for W and R replies. | 客户端向三个副本先写后读，分别等待 W 个和 R 个回复。
processes: assume = 4
links: assume = "lossy"
crashes: assume = 0

write_quorum: setting = 2
read_quorum: setting = 1
hand_off: setting = False
CLIENT, REPLICAS = 2, [0, 1, 3]

version = None if me == CLIENT else 1
acked = set()
replies = {}
wrote = None
read = None

async def on_start():
    if me == CLIENT:
        send(REPLICAS, "put", 2)
        await wait_until(lambda: len(acked) >= write_quorum)
        wrote = 2
        if hand_off:
            send([p for p in REPLICAS if p not in acked], "repair", 2)
        send(REPLICAS, "get")
        await wait_until(lambda: len(replies) >= read_quorum)
        read = max(replies.values())

def on_put(sender, number):
    on_repair(sender, number)
    send(sender, "ack")

def on_repair(sender, number):
    version = max(version, number)

def on_ack(sender):
    acked.add(sender)

def on_get(sender):
    send(sender, "value", version)

def on_value(sender, number):
    replies[sender] = number

def never_stale(processes):
    """A read sees the completed write | 读能看到已完成的写"""
    client = processes[CLIENT]
    return client.read not in (None, client.wrote)

title: show = "Quorums | 法定人数"
name: show = ["Replica A | 副本 A", "Replica B | 副本 B", "Client | 客户端", "Replica C | 副本 C"][me]
band: show = version, wrote, read
chinese: show = {
    "put": "写入", "get": "读取", "ack": "确认", "value": "返回", "repair": "修复",
    "version": "版本", "number": "版本", "acked": "已确认", "replies": "回复", "wrote": "已写入",
    "read": "读到",
}
