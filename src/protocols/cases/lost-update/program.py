# Two clients each read a balance, add to it, and write it back. | 两个客户端各自读出余额，加上存款，再写回。
processes: assume = 3
links: assume = "fifo", "reliable"
crashes: assume = 0

transaction: setting = False   # at READ COMMITTED | 隔离级别为读已提交
compare_and_set: setting = False
ANN, DATABASE, BO = 0, 1, 2
START = 100

balance = START if me == DATABASE else None
deposit = [10, None, 20][me]
depositors = []
locked_by = None
pending = None

async def on_start():
    if me == DATABASE:
        return
    row = await call(DATABASE, "select")
    if transaction:
        await call(DATABASE, "update", row + deposit)
        send(DATABASE, "commit")
    elif compare_and_set:
        while await call(DATABASE, "update_if", row + deposit, row) == "0 rows":
            row = await call(DATABASE, "select")
    else:
        send(DATABASE, "update", row + deposit)

def on_select(sender):
    return balance

async def on_update(sender, value):
    await wait_until(lambda: locked_by is None)
    locked_by, pending = sender, value
    if not transaction:
        on_commit(sender)

def on_commit(sender):
    balance = pending
    depositors.append(sender)
    locked_by = pending = None

def on_update_if(sender, value, expected):
    if balance != expected:
        return "0 rows"
    balance = value
    depositors.append(sender)
    return "1 row"

def never_lost(processes):
    """Every deposit is counted | 余额包含每一笔存款"""
    database = processes[DATABASE]
    return database.balance != START + sum(processes[p].deposit for p in database.depositors)

title: show = "Lost update | 丢失更新"
name: show = ["Ann | 小安", "Database | 数据库", "Bo | 小博"][me]
band: show = balance, deposit, locked_by
chinese: show = {
    "select": "查询", "update": "更新", "update_if": "条件更新", "commit": "提交",
    "0 rows": "影响 0 行", "1 row": "影响 1 行", "balance": "余额", "deposit": "存入",
    "depositors": "存款人", "locked_by": "行锁持有者", "pending": "未提交", "value": "余额",
    "expected": "预期值", "row": "读到",
}
