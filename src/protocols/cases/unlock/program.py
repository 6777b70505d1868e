# A client takes a lock that expires, works, and deletes the lock. | 客户端取得一把会过期的锁，做完工作后删除它。
processes: assume = 3
links: assume = "fifo", "reliable"
crashes: assume = 0

get_first: setting = False
one_script: setting = False
renew: setting = False
ANN, REDIS, BO = 0, 1, 2

owner = None
lost_by = None   # an owner whose lock another client has deleted | 锁被别人删掉的持有者

async def on_start():
    if me != REDIS and await call(REDIS, "set_nx") == "ok":
        set_timer("work_done", 800)
        if renew:
            set_timer("watchdog", 300)

def on_watchdog():
    send(REDIS, "extend")

async def on_work_done():
    cancel_timer("watchdog")
    if one_script:
        send(REDIS, "del_if_mine")
    elif not get_first or await call(REDIS, "get") == "yours":
        send(REDIS, "del")

def on_set_nx(sender):
    if owner is not None:
        return "taken"
    owner = sender
    set_timer("expire", 1000)
    return "ok"

def on_extend(sender):
    if owner == sender:
        set_timer("expire", 1000)

def on_expire():
    owner = None

def on_get(sender):
    return "yours" if owner == sender else "not yours"

def on_del(sender):
    if owner not in (None, sender):
        lost_by = owner
    owner = None
    cancel_timer("expire")

def on_del_if_mine(sender):
    if owner == sender:
        on_del(sender)
    else:
        ignore("not the owner | 不是持有者")

def never_lost(processes):
    """Only its owner releases a lock | 锁只能由持有者释放"""
    return processes[REDIS].lost_by is not None

title: show = "Releasing a lock | 误删锁"
name: show = ["Ann | 小安", "Redis", "Bo | 小博"][me]
band: show = owner, lost_by
chinese: show = {
    "set_nx": "SETNX", "get": "GET", "del": "DEL", "del_if_mine": "检查并删除", "extend": "续期",
    "ok": "成功", "taken": "已被占用", "yours": "是你的锁", "not yours": "不是你的锁",
    "work_done": "工作完成", "watchdog": "看门狗", "expire": "锁过期", "owner": "持有者",
    "lost_by": "锁被误删",
}
