# A client holds the lock while a majority of servers has granted it. | 获得多数服务器授权的客户端持有锁。
processes: assume = 5
links: assume = "lossy"
crashes: assume = 1, "recover"
correct: assume = 0, 4
timers: assume = "on time"

save_periodically: setting = False
delay_restart: setting = False
ANN, BO, SERVERS = 0, 4, [1, 2, 3]
TTL = 1000

has_started: disk = False
saved: disk = None
owner = saved
is_ready = True
grants = set()
is_valid = False
has_lock = False

def on_start():
    if me == ANN:
        on_acquire()
    elif me == BO:
        set_timer("acquire", 300)
    elif has_started:
        if delay_restart:
            is_ready = False
        if owner is not None or not is_ready:
            set_timer("expire", TTL)
    has_started = True

def on_acquire():
    is_valid = True
    set_timer("release", TTL - 50)
    send(SERVERS, "lock")

def on_lock(sender):
    if not is_ready:
        ignore("just restarted | 刚刚重启")
    elif owner is None:
        owner = sender
        set_timer("expire", TTL)
        send(sender, "ok")
        if save_periodically:
            set_timer("save", 100)

def on_save():
    saved = owner

def on_expire():
    owner = saved = None
    is_ready = True

def on_ok(sender):
    grants.add(sender)
    has_lock = is_valid and 2 * len(grants) > len(SERVERS)

def on_release():
    is_valid = has_lock = False

def never_two_holders(processes):
    """At most one client holds the lock | 至多一个客户端持有锁"""
    return processes[ANN].has_lock and processes[BO].has_lock

title: show = "Redlock"
name: show = ["Ann | 小安", "Redis A", "Redis B", "Redis C", "Bo | 小博"][me]
band: show = owner, saved, has_lock
chinese: show = {
    "lock": "加锁", "ok": "成功", "acquire": "申请锁", "release": "释放锁", "expire": "锁过期",
    "save": "写盘", "has_started": "启动过", "saved": "已写盘", "owner": "持有者",
    "is_ready": "可以服务", "grants": "已授权", "is_valid": "未过期", "has_lock": "持有锁",
}
