# A queue delivers a message until a worker acknowledges it. | 消息得到确认之前，队列会反复投递它。
processes: assume = 3
links: assume = "reliable", "duplicating"
crashes: assume = 1, "recover"
correct: assume = 0, 2

ack_first: setting = False
mark_first: setting = False
same_transaction: setting = False
QUEUE, WORKER, DATABASE = 0, 1, 2

queued = ["refund 7"] if me == QUEUE else None
seen = set() if mark_first or same_transaction else None
paid = []

async def on_start():
    if me != WORKER:
        return
    job = await call(QUEUE, "receive")
    if job is None:
        return
    if ack_first:
        await call(QUEUE, "ack")
    if not mark_first or await call(DATABASE, "mark", job) == "new":
        await call(DATABASE, "pay", job)
    if not ack_first:
        send(QUEUE, "ack")

def on_receive(sender):
    return queued[0] if queued else None

def on_ack(sender):
    queued = []

def on_mark(sender, job):
    if job in seen:
        return "seen"
    seen.add(job)
    return "new"

def on_pay(sender, job):
    if same_transaction and on_mark(sender, job) == "seen":
        ignore("duplicate | 重复消息")
    else:
        paid.append(job)

def eventually_paid_once(processes):
    """The refund is paid exactly once | 恰好退款一次"""
    return len(processes[DATABASE].paid) == 1

title: show = "Redelivery | 重复消费"
name: show = ["Queue | 队列", "Worker | 消费者", "Database | 数据库"][me]
band: show = queued, seen, paid
chinese: show = {
    "receive": "拉取", "ack": "确认", "mark": "标记", "pay": "执行", "refund 7": "退款 7",
    "new": "未处理", "seen": "已处理", "queued": "待消费", "paid": "已到账", "job": "消息",
}
