# Ann asks a question in a group chat, and Bo answers it. | 小安在群里提问，小博回答。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

sequence_numbers: setting = False
vector_clocks: setting = False
ANN, CLEO, BO = 0, 1, 2

chat = []
clock = [0] * n      # how many posts of each author are shown | 每位作者已显示的消息数
waiting = []

def on_start():
    if me == ANN:
        post("question")

def post(text):
    send(others, "post", text, clock)
    display(me, text)

def display(author, text):
    chat.append(text)
    clock[author] += 1
    if me == BO and text == "question":
        post("answer")

def is_ready(author, needs):
    if sequence_numbers:
        return needs[author] == clock[author]
    if vector_clocks:
        return all(needs[p] <= clock[p] for p in everyone)
    return True

def on_post(sender, text, needs):
    waiting.append((sender, text, needs))
    while ready := [entry for entry in waiting if is_ready(entry[0], entry[2])]:
        waiting.remove(ready[0])
        display(ready[0][0], ready[0][1])

def never_answer_first(processes):
    """A question precedes its answer | 问题先于回答出现"""
    return any(p.chat[:1] == ["answer"] for p in processes)

title: show = "Causal broadcast | 因果广播"
name: show = ["Ann | 小安", "Cleo | 小陈", "Bo | 小博"][me]
band: show = chat
