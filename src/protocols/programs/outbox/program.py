# A service commits an order, and then publishes it. | 服务先提交订单，再发布事件。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 0, 2

publish_first: setting = False
use_outbox: setting = False
CUSTOMER, SERVICE, BROKER = 0, 1, 2

orders: disk = []
outbox: disk = []
published = set()

def on_start():
    if me == CUSTOMER:
        send(SERVICE, "order", 1)
    for order in outbox:
        on_relay(order)

def on_order(sender, order):
    if publish_first:
        on_relay(order)
        set_timer(("commit", order), 10)
    else:
        on_commit(order)
        set_timer(("relay", order), 10)

def on_commit(order):
    orders.append(order)
    if use_outbox:
        outbox.append(order)   # in the same transaction | 在同一个事务中
    send(CUSTOMER, "ok", order)

def on_ok(sender, order):
    if order == 1:
        send(SERVICE, "order", 2)

def on_relay(order):
    send(BROKER, "publish", order)

def on_publish(sender, order):
    published.add(order)
    if use_outbox:
        send(sender, "ack", order)

def on_ack(sender, order):
    outbox = [other for other in outbox if other != order]

def eventually_published(processes):
    """Orders and events match | 订单与事件一一对应"""
    return set(processes[SERVICE].orders) == processes[BROKER].published

title: show = "Outbox | 发件箱"
name: show = ["Customer | 顾客", "Service | 服务", "Broker | 消息队列"][me]
band: show = orders, published
