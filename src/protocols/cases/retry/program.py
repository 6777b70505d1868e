# A shop retries a payment after a timeout. | 商店在超时后重试扣款。
processes: assume = 3
links: assume = "lossy", "duplicating"
crashes: assume = 0

look_up_first: setting = False
unique_key: setting = False
ask_first: setting = False
SHOP, BANK, DATABASE = 0, 1, 2
ORDER = "order 7"

charged: disk = []

async def on_start():
    if me == SHOP:
        try:
            await call(BANK, "charge", ORDER, timeout=300)
        except TimeoutError:
            if not ask_first or await call(BANK, "status", ORDER) == "unpaid":
                await call(BANK, "charge", ORDER)

async def on_charge(sender, order):
    if not look_up_first or await call(DATABASE, "select", order) == "unpaid":
        await call(DATABASE, "insert", order)
    return "receipt"

async def on_status(sender, order):
    return await call(DATABASE, "select", order)

def on_select(sender, order):
    return "paid" if order in charged else "unpaid"

def on_insert(sender, order):
    if unique_key and order in charged:
        ignore("duplicate key | 键重复")
    else:
        charged.append(order)

def never_charged_twice(processes):
    """No order is charged twice | 一笔订单至多扣款一次"""
    return len(processes[DATABASE].charged) > 1

title: show = "Retry | 重试"
name: show = ["Shop | 商店", "Bank | 银行", "Database | 数据库"][me]
band: show = charged
chinese: show = {
    "charge": "扣款", "status": "查状态", "select": "查询",
    "insert": "插入", "receipt": "回执", "paid": "已扣款", "unpaid": "未扣款", "charged": "已扣款",
    "order": "订单", "order 7": "订单 7",
}
