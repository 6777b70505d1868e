# A shard moves to another server while a client writes to it. | 客户端写入期间，分片迁往另一台服务器。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

write_both: setting = False
freeze: setting = False
copy_twice: setting = False
CLIENT, OLD, NEW = 0, 1, 2

is_owner = me == OLD
is_frozen = False
is_moving = False
keys = []
confirmed = []

async def on_start():
    if me == CLIENT:
        for key in ["a", "b"]:
            if await call(OLD, "put", key) == "ok":
                confirmed.append(key)
    if me == NEW:
        keys = await call(OLD, "copy")
        if copy_twice:
            keys = await call(OLD, "copy")
        await call(OLD, "hand_over")
        is_owner = True

async def on_put(sender, key):
    if is_frozen or not is_owner:
        return "refused"
    keys.append(key)
    if write_both and is_moving:
        await call(NEW, "also_put", key)
    return "ok"

def on_also_put(sender, key):
    keys.append(key)

def on_copy(sender):
    is_moving = True
    if freeze:
        is_frozen = True
    return keys

def on_hand_over(sender):
    is_owner = False

def never_lacks_write(processes):
    """Confirmed writes survive | 已确认的写入在迁移后仍在"""
    new = processes[NEW]
    return new.is_owner and any(key not in new.keys for key in processes[CLIENT].confirmed)

title: show = "Moving a shard | 分片迁移"
name: show = ["Client | 客户端", "Old server | 旧服务器", "New server | 新服务器"][me]
leader: show = is_owner
band: show = keys, is_frozen, confirmed
chinese: show = {
    "put": "写入", "also_put": "双写", "copy": "复制", "hand_over": "移交", "ok": "成功",
    "refused": "拒绝", "is_owner": "负责分片", "is_frozen": "已冻结", "is_moving": "迁移中",
    "keys": "键", "key": "键", "confirmed": "已确认",
}
