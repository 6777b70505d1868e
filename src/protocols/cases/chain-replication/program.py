# A write moves down a chain, and a client reads from any server. | 写入沿链传递，客户端从任意服务器读取。
processes: assume = 4
links: assume = "fifo", "reliable"
crashes: assume = 0

tail_only: setting = False
skip_head: setting = False
HEAD, MIDDLE, TAIL, CLIENT = 0, 1, 2, 3

version = None if me == CLIENT else 1
reads = []

async def on_start():
    if me == HEAD:
        on_update(me, 2)
    while me == CLIENT and len(reads) < 2:
        value = await call(pick_server(), "get")
        reads.append(value)

def pick_server():
    if tail_only:
        return TAIL
    return choice([MIDDLE, TAIL] if skip_head else [HEAD, MIDDLE, TAIL])

def on_update(sender, number):
    version = number
    if me != TAIL:
        send(me + 1, "update", number)

def on_get(sender):
    return version

def never_backwards(processes):
    """Reads never go back in time | 读到的版本不会倒退"""
    versions = processes[CLIENT].reads
    return versions != sorted(versions)

title: show = "Chain replication | 链式复制"
name: show = ["Head | 链头", "Middle | 中间节点", "Tail | 链尾", "Client | 客户端"][me]
band: show = version, reads
chinese: show = {
    "get": "读取", "update": "更新", "version": "版本", "reads": "读到", "number": "版本",
    "value": "版本",
}
