# A reader fills the cache while a writer changes the database. | 读者回填缓存的同时，写者在修改数据库。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0

delete_first: setting = False
delete_again: setting = False
leases: setting = False
READER, CACHE, DATABASE, WRITER = 0, 1, 2, 3

price = 10 if me == DATABASE else None
lease = 0

def on_start():
    if me == READER:
        send(CACHE, "get")
    if me == WRITER:
        if delete_first:
            send(CACHE, "delete")
        send(DATABASE, "update", 20)

def on_get(sender):
    lease += 1
    send(sender, "miss", lease)

def on_miss(sender, number):
    lease = number
    send(DATABASE, "select")

def on_select(sender):
    send(sender, "row", price)

def on_row(sender, value):
    send(CACHE, "set", value, lease)

def on_set(sender, value, number):
    if leases and number != lease:
        ignore("old lease | 租约已失效")
    else:
        price = value

def on_update(sender, value):
    price = value
    send(sender, "updated")

def on_updated(sender):
    send(CACHE, "delete")
    if delete_again:
        set_timer("wait", 500)

def on_wait():
    send(CACHE, "delete")

def on_delete(sender):
    price = None
    lease += 1

def eventually_fresh(processes):
    """The cache matches the database | 缓存与数据库一致"""
    cache, database = processes[CACHE], processes[DATABASE]
    return cache.price in (None, database.price)

title: show = "Cache-aside | 旁路缓存"
name: show = ["Reader | 读者", "Cache | 缓存", "Database | 数据库", "Writer | 写者"][me]
band: show = price
