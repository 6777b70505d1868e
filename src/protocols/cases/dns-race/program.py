# Two enactors each apply a DNS plan, and then delete older plans. | 两个执行器各自应用一份 DNS 方案，再删除更旧的方案。
processes: assume = 3
links: assume = "fifo", "reliable"
crashes: assume = 0

spare_active: setting = False
use_lock: setting = False
check_on_apply: setting = False
A, DNS, B = 0, 1, 2
PLAN = {A: 1, B: 2}

active = 0 if me == DNS else None
plans = {0, 1, 2} if me == DNS else None
holder = None

async def on_start():
    if me == DNS:
        return
    if use_lock:
        await call(DNS, "lock")
    current = await call(DNS, "get")
    if current < PLAN[me] and await call(DNS, "apply", PLAN[me]) == "ok":
        old = set(range(PLAN[me]))
        if spare_active:
            current = await call(DNS, "get")
            old.discard(current)
        send(DNS, "delete", old)

async def on_lock(sender):
    await wait_until(lambda: holder is None)
    holder = sender
    set_timer("expire", 1000)
    return "granted"

def on_expire():
    holder = None

def on_get(sender):
    return active

def on_apply(sender, plan):
    if plan not in plans or (check_on_apply and plan < active):
        ignore("old plan | 方案已过时")
        return "refused"
    active = plan
    return "ok"

def on_delete(sender, old):
    plans -= old

def never_empty_record(processes):
    """The active plan exists | 生效的方案始终存在"""
    dns = processes[DNS]
    return dns.active not in dns.plans

title: show = "DNS race | DNS 竞态"
name: show = ["Enactor A | 执行器 A", "DNS", "Enactor B | 执行器 B"][me]
band: show = active, plans, holder
chinese: show = {
    "lock": "加锁", "granted": "加锁成功", "expire": "锁过期", "get": "查询", "apply": "应用方案",
    "delete": "删除", "ok": "成功", "refused": "拒绝", "active": "生效方案", "plans": "现有方案",
    "holder": "持有者", "plan": "方案", "old": "旧方案", "current": "查到",
}
