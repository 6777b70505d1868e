# A provider reports each change of a subscription, and an app stores it. | 服务商通知订阅的每次变化，应用把它保存下来。
processes: assume = 2
links: assume = "reliable", "duplicating"
crashes: assume = 0

timestamps: setting = False
fetch: setting = False
fetch_in_turn: setting = False
PROVIDER, APP = 0, 1

status = None
newest = None
is_fetching = False

async def on_start():
    if me == PROVIDER:
        change("active")
        await sleep(200)
        change("cancelled")

def change(new):
    status = new
    if timestamps:
        send(APP, "event_at", new, "9:00:05")   # in the same second | 在同一秒内
    else:
        send(APP, "event", new)

def on_event_at(sender, new, time):
    if newest is None or time >= newest:
        status, newest = new, time

async def on_event(sender, new):
    if fetch_in_turn:
        await wait_until(lambda: not is_fetching)
        is_fetching = True
    if fetch or fetch_in_turn:
        status = await call(PROVIDER, "get")
    else:
        status = new
    is_fetching = False

def on_get(sender):
    return status

def eventually_same(processes):
    """The app has the provider's status | 应用与服务商的状态一致"""
    return processes[APP].status == processes[PROVIDER].status

title: show = "Webhooks | 回调乱序"
name: show = ["Provider | 服务商", "App | 应用"][me]
band: show = status, newest, is_fetching
chinese: show = {
    "event": "通知", "event_at": "通知", "get": "查询", "active": "生效中", "cancelled": "已取消",
    "status": "状态", "newest": "最新时间戳", "is_fetching": "查询中", "new": "状态",
    "time": "时间戳",
}
