# The holder of a lease reads the stock, sells one item, and writes it back. | 租约的持有者读出库存，卖出一件，再写回。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0

fence_writes: setting = False
fence_reads_too: setting = False
check_first: setting = False
LOCK, ANN, BO, STORAGE = 0, 1, 2, 3

holder = None
issued = 0
stock = 10 if me == STORAGE else None
fence = None   # the highest token that the storage has recorded | 存储记下的最大令牌
sold_by = set()

async def on_start():
    if me in (ANN, BO):
        token = await call(LOCK, "acquire")
        left = await call(STORAGE, "load", token)
        if check_first and await call(LOCK, "check") != "valid":
            return
        send(STORAGE, "store", left - 1, token)

async def on_acquire(sender):
    await wait_until(lambda: holder is None)
    holder = sender
    issued += 1
    set_timer("lease_ends", 1000)
    return issued

def on_lease_ends():
    holder = None

def on_check(sender):
    return "valid" if holder == sender else "expired"

def on_load(sender, token):
    if fence_reads_too:
        fence = max(fence or 0, token)
    return stock

def on_store(sender, value, token):
    if fence_writes or fence_reads_too:
        if token < (fence or 0):
            return ignore("old token | 令牌已过时")
        fence = token
    stock = value
    sold_by.add(sender)

def always_counted(processes):
    """Every sale lowers the stock | 每卖出一件，库存就减一"""
    storage = processes[STORAGE]
    return storage.stock == 10 - len(storage.sold_by)

title: show = "Lease | 租约"
name: show = ["Lock | 锁服务", "Ann | 小安", "Bo | 小博", "Storage | 存储"][me]
band: show = holder, stock, fence, sold_by
chinese: show = {
    "acquire": "申请锁", "load": "读取", "store": "写回", "check": "检查租约", "valid": "有效",
    "expired": "已过期", "lease_ends": "租约到期", "holder": "持有者", "issued": "已发放",
    "stock": "库存", "fence": "最大令牌", "sold_by": "卖出者", "token": "令牌", "value": "值",
    "left": "读到",
}
