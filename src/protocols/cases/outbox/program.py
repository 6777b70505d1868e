# A service commits an order, and then publishes it. | 服务先提交订单，再发布事件。
processes: assume = 3
links: assume = "fifo", "reliable"
crashes: assume = 1, "recover"
correct: assume = 0, 2

use_outbox: setting = False
in_transaction: setting = False
retry_queue: setting = False
DATABASE, SERVICE, BROKER = 0, 1, 2

has_started: disk = False
orders = []
outbox = set() if use_outbox else None
uncommitted = None
to_retry = None
published = set()

async def on_start():
    if me == SERVICE and not has_started:
        has_started = True
        await place(1)
        await place(2)
    elif me == SERVICE and use_outbox:
        unsent = await call(DATABASE, "read_outbox")
        for order in sorted(unsent):
            await publish(order)

async def place(order):
    if retry_queue:
        to_retry = order
    if in_transaction:
        await call(DATABASE, "insert", order)
        await publish(order)
    await call(DATABASE, "commit", order)
    if not in_transaction:
        await publish(order)

async def publish(order):
    await call(BROKER, "publish", order)
    to_retry = None
    if use_outbox:
        send(DATABASE, "sent", order)

def on_insert(sender, order):
    uncommitted = order

def on_commit(sender, order):
    uncommitted = None
    orders.append(order)
    if use_outbox:
        outbox.add(order)   # in the same transaction | 在同一个事务中

def on_read_outbox(sender):
    return outbox

def on_sent(sender, order):
    outbox.discard(order)

def on_publish(sender, order):
    published.add(order)

def eventually_published(processes):
    """Orders and events match | 订单与事件一一对应"""
    return set(processes[DATABASE].orders) == processes[BROKER].published

title: show = "Outbox | 发件箱"
name: show = ["Database | 数据库", "Service | 服务", "Broker | 消息队列"][me]
band: show = orders, outbox, uncommitted, to_retry, published
chinese: show = {
    "insert": "插入", "commit": "提交", "publish": "发布", "read_outbox": "读发件箱",
    "sent": "已发出", "has_started": "启动过", "orders": "订单", "order": "订单",
    "outbox": "发件箱", "uncommitted": "未提交", "to_retry": "待重试", "published": "已发布",
    "unsent": "未发出",
}
