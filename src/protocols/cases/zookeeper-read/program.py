# Ann changes a value and tells Bo, who reads it from a follower. | 小安修改一个值后通知小博，小博从跟随者读取。
processes: assume = 4
links: assume = "fifo", "reliable"
crashes: assume = 0

sync_first: setting = False
check_lag: setting = False
ANN, LEADER, FOLLOWER, BO = 0, 1, 2, 3

config = 1 if me in (LEADER, FOLLOWER) else None
wrote = None
read = None

async def on_start():
    if me == ANN:
        await call(LEADER, "set", 2)
        wrote = 2
        send(BO, "changed")

def on_set(sender, value):
    config = value     # a majority without this follower has agreed | 不含该跟随者的多数派已经同意
    send(FOLLOWER, "commit", value)

def on_commit(sender, value):
    config = value

async def on_changed(sender):
    if sync_first:
        await call(FOLLOWER, "sync")
    if not check_lag or await call(FOLLOWER, "lag") == "no backlog":
        read = await call(FOLLOWER, "get")

async def on_sync(sender):
    if me == FOLLOWER:
        await call(LEADER, "sync")   # the reply follows earlier commits | 回复排在之前的提交后面

def on_lag(sender):
    return "no backlog"   # it has applied all that it has received | 收到的提交都已应用

def on_get(sender):
    return config

def never_stale(processes):
    """Bo reads what Ann wrote | 小博读到小安写入的值"""
    return processes[BO].read not in (None, processes[ANN].wrote)

title: show = "ZooKeeper read | ZooKeeper 读"
name: show = ["Ann | 小安", "Leader | 领导者", "Follower | 跟随者", "Bo | 小博"][me]
band: show = config, wrote, read
chinese: show = {
    "set": "写入", "get": "读取", "commit": "提交", "changed": "已修改", "lag": "是否落后",
    "no backlog": "没有积压", "config": "配置", "wrote": "已写入", "read": "读到", "value": "值",
    "sync": "同步",
}
