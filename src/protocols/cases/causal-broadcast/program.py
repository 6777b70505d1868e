# Ann asks a question in a group chat, and Bo answers it. | 小安在群里提问，小博回答。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

sequence_numbers: setting = False
vector_clocks: setting = False
ANN, CLEO, BO = 0, 1, 2

chat = []
shown = [0] * n   # how many posts of each author | 每位作者已显示的消息数
clock = None
held = None

def on_start():
    if me == ANN:
        post("question")

def post(text):
    if sequence_numbers:
        text = f"{text} #{shown[me] + 1}"
    send(others, "post", text, shown)
    display(me, text)

def display(author, text):
    chat.append(text)
    shown[author] += 1
    if vector_clocks:
        clock = shown.copy()
    if me == BO and author == ANN:
        post("answer")

def is_ready(author, needs):
    if sequence_numbers:
        return needs[author] == shown[author]
    return not vector_clocks or all(needs[p] <= shown[p] for p in everyone)

async def on_post(sender, text, needs):
    if not is_ready(sender, needs):
        held = f"holds {text}"
        await wait_until(lambda: is_ready(sender, needs))
        held = None
    display(sender, text)

def never_answer_first(processes):
    """A question precedes its answer | 问题先于回答出现"""
    return any(p.chat and p.chat[0].startswith("answer") for p in processes)

title: show = "Causal broadcast | 因果广播"
name: show = ["Ann | 小安", "Cleo | 小陈", "Bo | 小博"][me]
band: show = chat, clock, held
chinese: show = {
    "post": "发言", "chat": "群聊", "shown": "已显示", "clock": "时钟", "held": "暂存",
    "text": "内容", "needs": "依赖", "question": "问题", "answer": "回答", "question #1": "问题 #1",
    "answer #1": "回答 #1", "holds answer": "暂存回答",
}
