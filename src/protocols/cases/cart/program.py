# Two replicas of a shopping cart merge by union. | 购物车的两个副本用并集合并。
processes: assume = 2
links: assume = "lossy", "duplicating"
crashes: assume = 0

overwrite: setting = False
removed_names: setting = False
observed_remove: setting = False
EUROPE, AMERICA = 0, 1
cart = {"milk"}
added = {"milk#1"} if observed_remove else None   # with unique tags | 各带一个唯一的标签
removed = set() if removed_names or observed_remove else None
wanted = set()   # what the customer did here | 顾客在这里做过的操作
unwanted = set()

def on_start():
    if me == EUROPE:
        set_timer("remove_milk", 100)
    else:
        set_timer("add_eggs", 200)

def on_remove_milk():
    cart.discard("milk")
    unwanted.add("milk")
    if removed_names:
        removed.add("milk")
    if observed_remove:
        removed |= {tag for tag in added if tag.startswith("milk")}
    share()
    set_timer("add_milk", 1000)

def on_add_milk():   # the customer wants it after all | 顾客后来又想要了
    add("milk")

def on_add_eggs():
    add("eggs")

def add(item):
    cart.add(item)
    wanted.add(item)
    unwanted.discard(item)
    if observed_remove:
        added.add(f"{item}#{me + 2}")
    share()

def share():
    send(others, "merge", added if observed_remove else cart, removed or set())

def on_merge(sender, items, gone):
    if removed is not None:
        removed |= gone
    if removed_names and items & removed:
        ignore("milk was removed | 牛奶曾被删除")
    if observed_remove:
        added |= items
        cart = {tag.split("#")[0] for tag in added - removed}
    else:
        cart = items if overwrite else (cart | items) - (removed or set())

def never_returns(processes):
    """A removed item stays removed | 删掉的商品不会再出现"""
    return any(p.cart & p.unwanted for p in processes)

def never_vanishes(processes):
    """An added item stays in the cart | 加入的商品不会消失"""
    return any(p.wanted - p.cart for p in processes)

title: show = "Shopping cart | 购物车"
name: show = ["Europe | 欧洲", "America | 美洲"][me]
band: show = cart, removed
chinese: show = {
    "cart": "购物车", "added": "已添加", "removed": "已删除", "wanted": "想要",
    "unwanted": "不想要", "merge": "合并", "items": "商品", "gone": "已删除",
    "remove_milk": "删除牛奶", "add_milk": "添加牛奶", "add_eggs": "添加鸡蛋", "milk": "牛奶",
    "eggs": "鸡蛋", "milk#1": "牛奶#1", "milk#2": "牛奶#2", "eggs#3": "鸡蛋#3",
}
