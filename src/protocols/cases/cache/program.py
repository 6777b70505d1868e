# A reader fills the cache while a writer changes the database. | 读者回填缓存的同时，写者在修改数据库。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0

update_cache: setting = False
leases: setting = False
delete_again: setting = False
READER, CACHE, DATABASE, WRITER = 0, 1, 2, 3

price = 10 if me == DATABASE else None
lease = None
issued = 0

async def on_start():
    if me == READER:
        if leases:
            token = await call(CACHE, "get")
            row = await call(DATABASE, "select")
            send(CACHE, "set_if", row, token)
        else:
            await call(CACHE, "get")
            row = await call(DATABASE, "select")
            send(CACHE, "set", row)
    if me == WRITER:
        await call(DATABASE, "update", 20)
        if update_cache:
            send(CACHE, "set", 20)
        else:
            send(CACHE, "delete")
        if delete_again:
            await sleep(500)
            send(CACHE, "delete")

def on_get(sender):
    if not leases:
        return "miss"
    issued += 1
    lease = issued
    return lease

def on_set(sender, value):
    price = value

def on_set_if(sender, value, token):
    if token != lease:
        ignore("no lease | 租约已失效")
    else:
        price = value

def on_delete(sender):
    price = None
    lease = None

def on_select(sender):
    return price

def on_update(sender, value):
    price = value

def eventually_fresh(processes):
    """The cache matches the database | 缓存与数据库一致"""
    cache, database = processes[CACHE], processes[DATABASE]
    return cache.price in (None, database.price)

title: show = "Cache-aside | 旁路缓存"
name: show = ["Reader | 读者", "Cache | 缓存", "Database | 数据库", "Writer | 写者"][me]
band: show = price, lease
chinese: show = {
    "get": "读缓存", "miss": "未命中", "select": "查询", "update": "更新", "set": "写缓存",
    "set_if": "凭租约写入", "delete": "删除", "price": "价格", "lease": "租约", "issued": "已发放",
    "value": "值", "token": "令牌", "row": "查到",
}
