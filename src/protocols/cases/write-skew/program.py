# Under snapshot isolation, a doctor leaves if another one is on call. | 快照隔离下，只要还有别人值班，医生就可以请假。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

validate_reads: setting = False
lock_own_row: setting = False
ANN, DATABASE, BO = 0, 1, 2
DOCTORS = {ANN: "Ann", BO: "Bo"}

on_call = {"Ann", "Bo"} if me == DATABASE else None
snapshots = {}
locked = set()

async def on_start():
    if me != DATABASE:
        if lock_own_row:
            snapshot = await call(DATABASE, "lock", DOCTORS[me])
        else:
            snapshot = await call(DATABASE, "begin")
        if len(snapshot) > 1:
            send(DATABASE, "leave", DOCTORS[me])

async def on_lock(sender, doctor):
    await wait_until(lambda: doctor not in locked)
    locked.add(doctor)
    return on_begin(sender)

def on_begin(sender):
    snapshots[sender] = on_call.copy()
    return on_call

def on_leave(sender, doctor):
    changed = snapshots[sender] - on_call
    if doctor in changed:      # snapshot isolation checks written rows | 快照隔离只检查写入的行
        ignore("write conflict | 写冲突")
    elif validate_reads and changed:
        ignore("stale read | 读到的行已变")
    else:
        on_call.remove(doctor)
    locked.discard(doctor)

def never_unattended(processes):
    """At least one doctor is on call | 至少有一位医生值班"""
    return len(processes[DATABASE].on_call) == 0

title: show = "Write skew | 写偏斜"
name: show = ["Ann | 小安", "Database | 数据库", "Bo | 小博"][me]
band: show = on_call
chinese: show = {
    "begin": "开始事务", "lock": "锁定", "leave": "请假", "on_call": "值班", "snapshots": "快照",
    "locked": "已锁定", "doctor": "医生", "Ann": "小安", "Bo": "小博", "snapshot": "快照",
}
