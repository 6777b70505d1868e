# A primary replicates asynchronously, and a monitor promotes the replica. | 主库异步复制，监控器把从库提升为主库。
processes: assume = 4
links: assume = "fifo", "lossy"
crashes: assume = 0

semi_synchronous: setting = False
synchronous: setting = False
stop_old_primary: setting = False
APP, EAST, WEST, MONITOR = 0, 1, 2, 3

is_primary = me == EAST
rows = []
confirmed = []

async def on_start():
    if me == MONITOR:
        set_timer("timeout", 30000)
    if me == APP:
        for row in ["a", "b"]:
            if await call(EAST, "insert", row) == "ok":
                confirmed.append(row)

async def on_insert(sender, row):
    if not is_primary:
        return "refused"
    rows.append(row)
    if synchronous:
        return await call(WEST, "copy", row)
    if semi_synchronous:
        try:
            return await call(WEST, "copy", row, timeout=10000)
        except TimeoutError:
            return "ok"
    send(WEST, "copy", row)
    return "ok"

def on_copy(sender, row):
    if is_primary:
        return "refused"
    rows.append(row)
    return "ok"

async def on_timeout():
    if stop_old_primary:
        await call(EAST, "stop")
    send(WEST, "promote")

def on_stop(sender):
    is_primary = False

def on_promote(sender):
    is_primary = True

def never_lacks_write(processes):
    """Confirmed writes survive | 已确认的写入在切换后仍在"""
    west = processes[WEST]
    return west.is_primary and any(row not in west.rows for row in processes[APP].confirmed)

title: show = "Failover | 故障转移"
name: show = ["App | 应用", "East | 东部", "West | 西部", "Monitor | 监控器"][me]
leader: show = is_primary
band: show = rows, confirmed
chinese: show = {
    "insert": "写入", "copy": "复制", "stop": "停止",
    "promote": "提升为主库", "timeout": "超时", "ok": "成功", "refused": "拒绝",
    "is_primary": "主库", "rows": "数据", "confirmed": "已确认", "row": "行",
}
