package caseclient

// This file has the longer help texts. Each is in Chinese and then in English, because the engineers who try the API
// begin here.

const caseHelp = `发起、查看办件，办理待办。
服务器地址取自 --server 或环境变量 GONGZHI_SERVER。
工作人员用 --login 指定登录名；密码取自 GONGZHI_PASSWORD，未设置时按提示输入。命令结束时退出登录。
对接系统的令牌取自 --token-file、GONGZHI_TOKEN 或 GONGZHI_TOKEN_FILE 指向的文件。

Start and follow cases, and answer tasks, on a running server.
The server's address comes from --server or GONGZHI_SERVER.
A person signs in with --login NAME. The password comes from GONGZHI_PASSWORD or a prompt, and a second factor from
a prompt. Each command signs out when it ends.
Another system uses a token from --token-file, GONGZHI_TOKEN or GONGZHI_TOKEN_FILE. A token cannot start a vote, an
election or a purchase.
With --json, the output has the API's English field names. A refusal by the server has its English code in brackets.`

const caseExamples = `  # In the demo (make run), from the root of the source or from share/doc/gongzhi of a package:
  export GONGZHI_SERVER=http://127.0.0.1:8080 GONGZHI_PASSWORD=gongzhi-demo-2026

` + startExamples + `

  # Follow a case. "show" names its open tasks.
  gongzhi case list --login tjj.sun --open
  gongzhi case show --login tjj.sun CASE --json

` + answerExamples

const startHelp = `发起办件并输出办件编号。可用 --body 提供完整请求，或指定事项代码和 --form。
重复执行同一命令将重复发起办件，使用令牌且 --reference 相同时除外。

Start a case and print its number. Give either --body, a file with the whole body of POST /api/v1/cases, or the
procedure's kind and --form, a file with only the form. A file that has "kind" and "form", as those in examples/ do,
needs --body: --form refuses it with form.malformed. An omitted field gets the default that the console shows.
The main kinds are admission, consent (a poll), election and purchase.
The same command run twice starts two cases, unless it has the same --reference, which only a token may give.`

const startExamples = `  # Start an admission of work, a vote, an election and a purchase. Each prints the number of its CASE.
  gongzhi case start --login tjj.sun --body examples/admission.json
  gongzhi case start --login sq0101.tao --body examples/consent.json
  gongzhi case start --login jd02.wei --body examples/election.json
  gongzhi case start --login jd02.wei --body examples/purchase.json`

const listHelp = `列出有权查看的办件，按发起时间倒序排列。

List the cases that you may see, newest first. The table is in Chinese, and --json gives codes:
  gongzhi case list --json | jq -c '.[] | {number, kind, state}'`

const showHelp = `查看办件的进展、答复和结果。

Show a case's state, open tasks and result. The text is in Chinese, and --json gives codes:
  gongzhi case show CASE --json | jq -c '.case.state, (.tasks[] | [.id, .stage, .state, .holder.role, .holder.unit])'`

const taskHelp = `查看待办的办理人、可选答复及所需内容。

Show who holds a task, the answers that it allows, and what each needs.
In the demo, GET /api/v1/demo/accounts has the login for the holder's role and unit.`

const answerHelp = `办理待办。可选答复及所需内容见 gongzhi case task。
--form 须包含本环节可填写的全部字段，未包含的字段将被清空。

Answer a task. "gongzhi case task" lists the codes of its answers, and the flags that each needs.
With --form, send all fields that the task lets you write: one that you leave out is cleared.
Begin with the current form: gongzhi case show CASE --json | jq .filing.form
--body takes the other fields of POST /api/v1/tasks/{id}/actions, such as "target" and "disputed".`

const answerExamples = `  # List your tasks, see which answers a TASK allows, and give one. The new admission waits for this office.
  gongzhi case tasks --login office.qian
  gongzhi case task --login office.qian TASK
  gongzhi case answer --login office.qian TASK accept --opinion "The papers are complete."`

const watchHelp = `跟踪办件直至结束；未指定编号时持续列出新事件。使用 --login 时，登录在 30 分钟后到期，命令随之结束。

Print the events of a case until it ends or, without a number, the new events of all cases.
With --login, it stops when the idle session expires after 30 minutes.
The lines are in Chinese, and --json gives codes, one event a line:
  gongzhi case watch CASE --json | jq -c '{type, stage: .data.stage}'`
