# Two replicas count likes, and merge by taking the maximum. | 两个副本各自统计点赞，合并时取最大值。
processes: assume = 2
links: assume = "lossy", "duplicating"
crashes: assume = 0

per_replica: setting = False
add_totals: setting = False

likes = 0
counts = [0] * n if per_replica else None
has_liked = False
has_merged = False

def on_start():
    set_timer("like", 100 + 100 * me)

def on_like():
    has_liked = True
    likes += 1
    if per_replica:
        counts[me] += 1
    on_sync()
    set_timer("sync", 500)

def on_sync():
    if per_replica:
        send(others, "counts", counts)
    else:
        send(others, "total", likes)

def on_counts(sender, theirs):
    has_merged = True
    counts = [max(pair) for pair in zip(counts, theirs)]
    likes = sum(counts)

def on_total(sender, total):
    has_merged = True
    if add_totals:
        likes += total
    elif total > likes:
        likes = total
    else:
        ignore("not larger | 不比本地的大")

def never_miscounted(processes):
    """A merge counts each like once | 合并后两次点赞各计一次"""
    return any(p.has_liked and p.has_merged and p.likes != 2 for p in processes)

title: show = "Replicated counter | 多副本计数器"
name: show = ["Europe | 欧洲", "America | 美洲"][me]
band: show = likes, counts
chinese: show = {
    "like": "点赞", "sync": "同步", "total": "总数", "counts": "各副本计数", "theirs": "对方计数",
    "likes": "点赞数", "has_liked": "已点赞", "has_merged": "已合并",
}
