# An order reserves a seat, and cancels the reservation after a timeout. | 订单服务预留座位，超时后取消预留。
processes: assume = 2
links: assume = "reliable", "duplicating"
crashes: assume = 0

remember_cancel: setting = False
ask_first: setting = False
cancel_again: setting = False
ORDERS, SEATS = 0, 1
ORDER = "order 7"

status = "pending" if me == ORDERS else None
reserved = set()
cancelled = set() if remember_cancel else None

async def on_start():
    if me != ORDERS:
        return
    try:
        if await call(SEATS, "reserve", ORDER, timeout=300) == "ok":
            status = "booked"
    except TimeoutError:
        status = "cancelled"
        send(SEATS, "cancel", ORDER)
        if cancel_again:
            await sleep(1000)
            send(SEATS, "cancel", ORDER)

async def on_reserve(sender, order):
    if remember_cancel and order in cancelled:
        return "refused"
    if ask_first and await call(ORDERS, "check") != "pending":
        return "refused"
    reserved.add(order)
    return "ok"

def on_check(sender):
    return status

def on_cancel(sender, order):
    if remember_cancel:
        cancelled.add(order)
    elif order not in reserved:
        ignore("not reserved | 没有预留")
    reserved.discard(order)

def eventually_released(processes):
    """Only a booked order has a seat | 只有成交的订单占用座位"""
    return (processes[ORDERS].status == "booked") == (ORDER in processes[SEATS].reserved)

title: show = "Saga"
name: show = ["Orders | 订单服务", "Seats | 座位服务"][me]
band: show = status, reserved, cancelled
chinese: show = {
    "reserve": "预留", "cancel": "取消", "check": "查状态",
    "ok": "成功", "refused": "拒绝", "status": "状态", "pending": "处理中", "booked": "已成交",
    "cancelled": "已取消", "reserved": "已预留", "order": "订单", "order 7": "订单 7",
}
