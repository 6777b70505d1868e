# Two servers sell the last ticket. The database runs at READ COMMITTED. | 两台服务器同时卖最后一张票，隔离级别为读已提交。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

transaction: setting = False
where_in_stock: setting = False
local_mutex: setting = False
for_update: setting = False
WEB1, DATABASE, WEB2 = 0, 1, 2

stock = 1 if me == DATABASE else None
locked_by = None
holds_mutex = False
sold = []

async def on_start():
    if me == DATABASE:
        return
    if local_mutex:
        await wait_until(lambda: not holds_mutex)
        holds_mutex = True
    left = await call(DATABASE, "select")
    if where_in_stock:
        if left > 0 and await call(DATABASE, "decrement_if_left") == "1 row":
            sold.append("ticket")
    elif left > 0:
        await call(DATABASE, "decrement")
        sold.append("ticket")
    if transaction or for_update:
        send(DATABASE, "commit")
    holds_mutex = False

async def lock_row(client):
    await wait_until(lambda: locked_by in (None, client))
    locked_by = client

async def on_select(sender):
    if for_update:
        await lock_row(sender)
    return stock

async def on_decrement(sender):
    if transaction or for_update:
        await lock_row(sender)
    stock -= 1

def on_decrement_if_left(sender):
    if stock == 0:
        return "0 rows"
    stock -= 1
    return "1 row"

def on_commit(sender):
    if locked_by == sender:
        locked_by = None

def never_oversold(processes):
    """The last ticket is sold once | 最后一张票只卖出一次"""
    return sum(len(p.sold) for p in processes) > 1

title: show = "Overselling | 超卖"
name: show = ["Server A | 服务器 A", "Database | 数据库", "Server B | 服务器 B"][me]
band: show = stock, locked_by, holds_mutex, sold
chinese: show = {
    "select": "查库存", "decrement": "扣库存", "decrement_if_left": "有库存才扣", "commit": "提交",
    "0 rows": "影响 0 行", "1 row": "影响 1 行", "stock": "库存", "locked_by": "行锁持有者",
    "holds_mutex": "持有互斥锁", "sold": "已售", "ticket": "一张票", "left": "余票",
}
