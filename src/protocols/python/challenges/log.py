# Multi-Paxos for three replicas, with a leader that never changes. | 三个副本的 Multi-Paxos，领导者始终不变。
processes: assume = 3
links: assume = "fifo", "reliable"
crashes: assume = 0

local_reads: setting = True
entries = []  # (value, client); a read has no value | (值, 客户端)，读操作没有值
executed = 0
x = 0

def on_write(value):
    send(0, "request", value)

def on_read():
    if local_reads:
        respond(x)
    else:
        send(0, "request", None)

def on_request(sender, value):
    entries.append((value, sender))
    send(others, "accept", value, sender)

def on_accept(sender, value, client):
    entries.append((value, client))
    send(0, "accepted", len(entries))

def on_accepted(sender, slot):  # with p0's vote, a majority | 加上 p0 的一票就过半了
    if slot > executed:
        send(others, "chosen")
        on_chosen(0)

def on_chosen(sender):
    value, client = entries[executed]
    executed += 1
    if value is not None:
        x = value
    if client == me and value is None:
        respond(x)
    elif client == me:
        respond()

leader: show = me == 0
badge: show = f"x = {x}"
log: show = ["x = ?" if value is None else f"x = {value}" for value, _ in entries]
commit: show = executed
chinese: show = {"request": "请求", "accept": "接受", "accepted": "已接受", "chosen": "已选定", "read": "读", "entries": "日志"}
