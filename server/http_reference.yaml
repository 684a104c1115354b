# The English texts and the examples of the OpenAPI document. Texts are Markdown. After an edit, run make generate.
# A rule that holds for many operations belongs in docs/api.md, and a special case belongs to its operation here.

introduction: |
  Gongzhi runs the long procedures of community governance. A **case** is one run of a procedure, and a **task** is a
  step in it that waits for a person. Texts in answers are Chinese; field names and codes are English.

  ### Try it in the demo

  Open an operation, choose an example, and press **Execute**. The browser keeps your session, and the page sends a new
  `Idempotency-Key` with each write.

  1. **Sign in** with [`POST /session`](#/Essentials/login). Its examples have the accounts for all steps below.
  2. **Start a case** with [`POST /cases`](#/Essentials/startCase), which has an example for each of the four main
     procedures. Follow it with [`GET /cases/{number}`](#/Essentials/case).
  3. **Let a deadline pass** with [`POST /clock/jump`](#/Essentials/jump). Sign in as `office.qian`, who reviews admissions,
     and see the reminder in [`GET /me/messages`](#/Essentials/messages).
     If `examples/tour.sh` has already moved the clock, the first example gives 422 `clock.past`. Repeat the second one
     until the task is overdue, or start afresh: stop the demo, delete `data/demo`, and run `make run`.
  4. **Repair the stuck case** as the operator `ops.bai`: [detect it](#/Essentials/sweepIncidents),
     [find it](#/Essentials/incidents), and [apply a remedy](#/Essentials/remedyIncident).
  5. **Answer a task** as `office.qian`: take it from [`GET /tasks`](#/Essentials/tasks), and send
     [`POST /tasks/{id}/actions`](#/Essentials/actOnTask). [`GET /demo/accounts`](#/Demo/demoAccounts) tells who answers
     the next one.
  6. **Be told when a case ends.** Poll [`GET /events`](#/Essentials/events) with `type=case.closed`. Or have that
     event pushed as a signed webhook: [subscribe](#/Essentials/subscribe) with the demo's service account `portal`.
     The receiver's host must be listed in the setting `GONGZHI_WEBHOOK_HOSTS` when the server starts, and an internal
     one's network too: `GONGZHI_WEBHOOK_HOSTS=http://127.0.0.1:9000,127.0.0.1/32 make run`.

  Each of the essential operations begins with commands. Run them in their order in a new demo (`make run`), from the
  root of the source. They need `curl` 7.82 and `jq`, and [the first](#/Essentials/login) defines the shell functions.
  `docs/api.md` has the rules for all operations.
  Money is in fen (0.01 yuan), and areas are in 0.01 m². An error has a stable `code` and a Chinese `detail`.
  Most other operations have a summary only in Chinese. Fields are described in English.

  长周期基层治理事项的办理接口。写操作除另有注明外，均须携带 Idempotency-Key。

# The reference opens on these. A system test runs the commands in this order, and compares what they print.
essentials:
  - id: login
    run: |
      U=http://127.0.0.1:8080/api/v1
      api() { curl -s -b jar -c jar -H "Idempotency-Key: $(cat /proc/sys/kernel/random/uuid)" "$U$@"; }
      login() { api /session --json '{"login":"'$1'","password":"gongzhi-demo-2026"}' | jq -r .active.role; }
      login tjj.sun
    shows: department.clerk
  - id: procedures
    run: api /procedures | jq -c '.[] | select(.kind == "admission") | {kind, may_start}'
    shows: '{"kind":"admission","may_start":true}'
  - id: procedure
    run: api /procedures/admission | jq -r .schema.properties.start.format
    shows: date
  - id: check
    run: jq '{form}' examples/admission.json | api /procedures/admission/check --json @- | jq .ok
    shows: "true"
  - id: startCase
    run: |
      CASE=$(api /cases --json @examples/admission.json | jq -r .number)
      echo $CASE
    shows: XW-ZR-2026-032
  - id: case
    run: api /cases/$CASE | jq -c '[.case.state, .tasks[0].stage, .tasks[0].day]'
    shows: '["running","formal-review","2026-09-10"]'
  - id: cases
    run: api "/cases?kind=admission&mine=true&sort=started&limit=1" | jq -r '.items[].number'
    shows: XW-ZR-2026-032
  - id: jump
    run: api /clock/jump --json '{"to":"2026-09-11T10:00:00+08:00"}' | jq -r '.now[:10]'
    shows: "2026-09-11"
  - id: caseEvents
    run: |
      until api /cases/$CASE/events | grep -q '"rung":"red"'; do sleep 1; done
      api /cases/$CASE/events | jq -c '[.. | objects | select(.data.rung? == "red") | .type]'
    shows: '["task.reminded"]'
  - id: messages
    run: |
      login office.qian
      until api /me/messages | jq -e --arg c $CASE 'any(.items[]; .case == $c and .kind == "red")'; do sleep 1; done
    shows: "true"
  - id: sweepIncidents
    run: |
      login ops.bai
      api /incidents/sweep -X POST | jq -c .
    shows: '{"done":true}'
  - id: incidents
    run: |
      INCIDENT=$(api "/incidents?case=$CASE" | jq -r '.items[0].id')
      api "/incidents?case=$CASE" | jq -r '.items[].kind'
    shows: overdue
  - id: incident
    run: |
      VERSION=$(api /incidents/$INCIDENT | jq .incident.version)
      api /incidents/$INCIDENT | jq 'any(.remedies[]; .remedy == "extend" and .allowed)'
    shows: "true"
  - id: remedyIncident
    run: |
      api /incidents/$INCIDENT/remedies \
        --json '{"remedy":"extend","version":'$VERSION',"days":3,"reason":"The official was ill."}' |
        jq -c '.results[] | select(.case == "'$CASE'") | {done}'
    shows: '{"done":true}'
  - id: issueToken
    run: |
      TOKEN=$(api /service-accounts/portal/tokens --json '{"days":30}' | jq -r .token)
      curl -s -H "Authorization: Bearer $TOKEN" $U/cases/$CASE | jq -r .case.state
    shows: running
  - id: subscribe
    run: |
      # Start the demo with GONGZHI_WEBHOOK_HOSTS=http://127.0.0.1:9000,127.0.0.1/32 make run
      SECRET=$(api /service-accounts/portal/subscriptions \
        --json '{"url":"http://127.0.0.1:9000/hook","types":["case.closed"]}' | jq -r .secret)
      echo ${SECRET:0:6}
    shows: whsec_
  - id: tasks
    run: |
      login office.qian
      TASK=$(api "/tasks?box=todo&limit=200" | jq -r '.items[].task.id' | grep "^$CASE")
      echo $TASK
    shows: XW-ZR-2026-032.4
  - id: task
    run: api /tasks/$TASK | jq -c '[.actions[].answer | values]'
    shows: '["accept","supplement","refuse"]'
  - id: actOnTask
    run: |
      api /tasks/$TASK/actions --json '{"action":"answer","answer":"accept"}' >/dev/null
      api /tasks/$TASK | jq -r .task.state
    shows: done
  - id: actOnCase
    run: |
      login tjj.sun
      api /cases/$CASE/actions --json '{"action":"withdraw","opinion":"The survey is cancelled."}' >/dev/null
      api /cases/$CASE | jq -r .case.state
    shows: withdrawn
  - id: events
    run: |
      curl -s -H "Authorization: Bearer $TOKEN" "$U/events?case=$CASE&type=case.closed" |
        jq -c '.items[] | {type, state: .data.state}'
    shows: '{"type":"case.closed","state":"withdrawn"}'

# In the order of the page. A path covers those below it, unless another tag has a longer one.
tags:
  - name: Cases
    description: Start, follow and correct cases. 办件
    paths: [/cases, /commands, /attachments, /drafts, /preparations, /copies, /payments]
  - name: Tasks
    description: Find and answer the steps that wait for you. 待办
    paths: [/tasks, /duties, /delegations, /meeting]
  - name: Session
    description: Sign in and out, and choose a post. 登录
    paths: [/session, /sso, /workplace, /me/factor, /me/sessions, /me/sign-ins]
  - name: Demo
    description: The demo's accounts, its clock, and faults to try. 演示
    paths: [/demo, /clock]
  - name: Procedures
    description: What can be started, its form, and the procedures that a district defines. 事项
    paths: [/procedures, /definitions, /standards, /batches]
  - name: Messages
    description: Reminders and other notifications, their channels, and feedback. 消息
    paths: [/me/messages, /me/notify, /notify, "/cases/{number}/deliveries", /me/feedback, /feedback]
  - name: Incidents
    description: Find stuck cases and repair them. 运行监控
    paths: [/incidents, /remedies, /ops, "/cases/{number}/remedies", "/cases/{number}/inside"]
  - name: Polls
    description: The roll, the ballots and the result of a residents' vote. 表决
    paths: [/polls, /vote, /public/polls]
  - name: Elections
    description: The voters, the count and the terms of office of a committee's election. 换届选举
    paths: [/elections, /committees, /officers, /terms]
  - name: Purchases
    description: Suppliers, offers, their evaluation, and contracts. 政府购买服务
    paths:
      - /contracts
      - /purchases
      - /suppliers
      - /supplier-resets
      - /public/ocds
      - /cases/{number}/evaluation
      - /cases/{number}/letters
      - /cases/{number}/lots
      - /cases/{number}/offers
      - /cases/{number}/placements
  - name: Documents
    description: Public notices and objections to them, official documents, and archives. 公告、文书和档案
    paths:
      - /notices
      - /documents
      - /document-templates
      - /districts/{district}/document-templates
      - /public/archive-keys
      - /cases/{number}/archive
      - /cases/{number}/archive.zip
      - /cases/{number}/document-drafts
      - /cases/{number}/documents
      - /cases/{number}/objections
      - /cases/{number}/public-files
      - /cases/{number}/retention
  - name: Residents
    description: What a resident files and reads without an account. 居民办事
    paths: [/public, "/cases/{number}/slip"]
  - name: Integration
    description: Service accounts, the feed of events, webhooks and live updates. 对接系统
    paths: [/service-accounts, /connections, /events, /stream, /openapi.json]
  - name: Reports
    description: Deadlines, statistics, registers and open data. 统计和台账
    paths: [/briefing, /briefing.docx, /board, /overview, /reports, /indicators, /registers, /views, /open-data]
  - name: Rules
    description: A district's periods and limits, its calendar, and its lists of community work. 规则、日历和清单
    paths: [/rules, /calendars, /lists]
  - name: Administration
    description: Units, people and posts, the first setup, and the audit log. 系统管理
    paths:
      [/units, /users, /people, /staff, /posts, /post-types, /roles, /account-checks, /setup, /site, /founding,
       /backup-phrase, /deeds]

parameters:
  Idempotency-Key:
    description: A UUID, or 16 to 64 letters, digits, `_` and `-`. Retry with the same key, and nothing is done twice.
  number:
    description: The number of a case, as `POST /cases` returns it and `GET /cases` lists it.

# The examples of an operation are shown in the order of their names.
operations:
  # Session

  login:
    summary: Sign in
    description: |
      Sets the session cookie, and returns the user with all his posts. The examples work in the demo, and
      `GET /demo/accounts` lists its other accounts. To change the user, sign in again.

      A session expires after 30 idle minutes, or 12 hours in all. 401 `login.code` asks for the user's TOTP `code` with
      the password. Five wrong passwords lock the account for that address for 15 minutes (429 `login.locked`).
    requests:
      admission:
        summary: tjj.sun, a department's clerk, files the admission
        body: {login: tjj.sun, password: gongzhi-demo-2026}
      admissionOffice:
        summary: office.qian, of the admission office, has the admission's first task
        body: {login: office.qian, password: gongzhi-demo-2026}
      consent:
        summary: sq0101.tao, a community's director, files the poll
        body: {login: sq0101.tao, password: gongzhi-demo-2026}
      electionAndPurchase:
        summary: jd02.wei, a street's official, files the election and the purchase
        body: {login: jd02.wei, password: gongzhi-demo-2026}
      operator:
        summary: ops.bai, the operator, repairs stuck cases
        body: {login: ops.bai, password: gongzhi-demo-2026}

  me:
    summary: Read your session
    description: |
      Returns your `user`, your `posts` and the `active` one. If `first` is present, take the step that it names, such
      as changing the password; until then, other requests get 403.

  logout:
    summary: Sign out
    description: Ends this session. The user's other sessions stay.

  # Demo

  demoAccounts:
    summary: List the demo's accounts
    description: |
      Needs no session. Only a demo has this list. All its accounts have the password `gongzhi-demo-2026`.

      To find who answers a task, compare the codes `holder.unit` and `holder.role` of the task with `unit` and `role`
      here. If the task has a `holder.user`, that is the login. An account with several posts is listed with its first.
    response:
      - {login: tjj.sun, name: 示例-孙一, unit: XW-TJJ, unit_name: 区统计局, role: department.clerk, role_name: 部门经办人}

  enterDemo:
    summary: Enter the demo without a password
    description: Only the fictional district has this, and only for accounts that still have the published password.

  clock:
    summary: Read the platform's time
    description: The demo's clock is `virtual`. `next` is the next time at which a case has something due.
    response:
      now: "2026-09-07T09:00:00+08:00"
      speed: 1
      virtual: true
      next: {at: "2026-09-10T16:00:00Z", case: XW-ZR-2026-014, title: 形式审查}

  jump:
    summary: Move the demo's clock forward
    description: |
      Lets deadlines pass, so that reminders are sent and notice periods end. It moves the clock of **all** cases, by at
      most 400 days, and the clock cannot go back (422 `clock.past`). Only a demo can do this.

      To pass one deadline of a case, send its `deadlines[].deadline.due` from `GET /cases/{number}`. `next` goes to the
      next time at which any case has something due.
    requests:
      day:
        summary: To 11 September 2026, when an admission that was filed in a new demo is overdue
        body: {to: "2026-09-11T09:00:00+08:00"}
      next:
        summary: To the next time at which something is due
        body: {to: next}

  # Procedures

  procedures:
    summary: List the procedures
    description: |
      `may_start` says whether your posts allow you to start one, and `why_not` explains a refusal. The four main kinds
      are `admission` (work that a department gives to communities), `consent` (a residents' poll), `election` and
      `purchase`.

  procedure:
    summary: Read a procedure and the schema of its form
    description: |
      `schema` is the JSON Schema of the form, which a district may have changed. Its `required` lists what every filing
      needs, and `ui.needed` what is required under a condition (`ui.when`) or later.

      `stages` are today's, and some that only cases of earlier releases pass. Take a task's answers from its `actions`.
    parameters:
      kind: &kind
        description: A `kind` from `GET /procedures`, such as `admission`, `consent`, `election` or `purchase`.
        example: admission

  check:
    summary: Check a form without filing it
    description: |
      Stores nothing. `ok` says whether the form can be filed. A finding of the level `block` must be mended first,
      `warn` asks for attention, and `ok` only informs. `proposed` has values for empty fields, and `plan` the dates if
      every step takes its full time.
    parameters:
      kind: *kind
    requests:
      admission: {summary: "Kind admission, as tjj.sun", form: admission}
      consent: {summary: "Kind consent, as sq0101.tao", form: consent}
      election: {summary: "Kind election, as jd02.wei", form: election}
      purchase: {summary: "Kind purchase, as jd02.wei", form: purchase}

  # Cases

  startCase:
    summary: Start a case
    description: |
      Files the `form` of a procedure. First [sign in](#/Session/login) as the user whom the example names.
      `GET /procedures/{kind}` has the form's schema, and `POST /procedures/{kind}/check` tests it without storing it.

      **201** means that the case exists. **202** means that the workflow has not replied within 5 seconds. The `number`
      is already assigned, and `where` is the URL to poll. Filing the same matter again may be refused while its first
      case runs.

      **Defaults.** Send the required fields. Each other field gets the default that the console shows, which is the
      schema's `default` or what its description says. An explicit `false` or 0 stays.

      **Versions.** A new case gets today's steps, whose number the answer has in `steps_version`; `case.version` is
      that of a district's definition. A form needs no `version`. One that names another than today's gets 422
      `form.version`.

      **Values.** New values must keep the schema's limits (`form.limit`, or a procedure's own code). An empty text, an
      empty list and 0 do not fill in a required field. Dates lie between 1900 and 2099 (`form.date_range`,
      `input.date_range`), and amounts are at most 1 billion yuan (`form.money_range`). A field that a later stage asks
      for gives `form.later`. `files` takes ids from `POST /attachments`.

      **With a token,** you can start an admission and the procedures that a district defines, but no poll, election or
      purchase. `reference` is the caller's own number. The same reference with the same values returns the same case,
      whatever the idempotency key, JSON layout, invisible marks or surrounding white space. With other values it gives
      409 `reference.used`.

      **A hotline's report** (`xw-report` in the demo). The handlers read `what`, so leave names and telephone numbers
      out of it. `phone` may be masked with `*`, and then gets no text messages. `due` replaces the district's deadline
      if it is earlier and has not passed. Without `topic` or `community`, the district's dispatcher first fills them
      in, or refuses the report.
    requests:
      admission: {summary: "Admission of work to a community, as tjj.sun", filing: admission}
      consent: {summary: "Residents' poll that needs 75 %, as sq0101.tao", filing: consent}
      election: {summary: "Election of a residents' committee, as jd02.wei", filing: election}
      purchase: {summary: "Purchase of a service, as jd02.wei", filing: purchase}

  cases:
    summary: List cases
    description: Lists the cases that you may see. Pass `next` as `after` until a page has none.

  casesXLSX:
    summary: Export the list of cases
    description: |
      Takes the filters of `GET /cases`, and gives 422 `export.many` above 20,000 rows. Like other exported lists, it
      holds days and times as date cells in Beijing time. What users wrote is never a formula.

  case:
    summary: Read a case
    description: |
      Returns the case with every task, stage and deadline. The `tasks` whose `state` is `open` show what it waits for,
      and their `holder` for whom. `actions` are what you can do to the case. `steps_version` is the version of the
      steps that it runs. `case.version` is that of a district's definition, and 1 for a built-in procedure.

      **A hotline** reads the case after each `task.answered` and `case.closed` event, and passes new `replies` on to
      the caller. They include those of a case that this one is joined to. A report's `state` is `running` until it
      becomes `completed`, `refused`, `withdrawn` or `terminated`.

      A reader from whom an election withholds names gets `stations[].mobile` instead of `stations[].voters`, and
      `people[].signed` instead of `people[].nominators`. If he sends such a row back, it keeps its stored names.
    parameters:
      current:
        description: If true, a long case leaves out what later rounds have superseded, and sets `abridged`.

  caseEvents:
    summary: Read the log of a case
    description: |
      Lists what has happened, oldest first. A reminder has the `type` `task.reminded`, and its `data.rung` says how
      urgent it was.

      An event's `prev` is the `hash` of the event before it. Private fields are hashed encrypted, so a client cannot
      recompute a `hash` or filed `form_hash` that covers one. Use `GET /cases/{number}/verify`, or an exported archive,
      whose signature always verifies offline. A reader from whom the case withholds names or opinions gets no hashes.
      The `form_hash` of a corrected form comes from its plain text, and changes when private fields are erased.
    parameters:
      after_seq: {description: Only the events after this `seq`.}

  verifyCase:
    summary: Verify the log of a case
    description: Recomputes the chain of hashes. `ok` says whether it is whole, and `broken` where it is not.

  actOnCase:
    summary: Withdraw, pause or otherwise act on a case
    description: |
      The case's `actions` say which of these are `allowed` now.

      | `action` | Takes |
      | --- | --- |
      | `withdraw` | `opinion`; for admitted work that has started, also the `ground` `finished` or `given_up` (the default) |
      | `complain` `suspend` `continue` `set_aside` | `opinion` |
      | `pause` | `opinion`, and the `ground` `review`, `inspection`, `hearing` or `mediation` |
      | `republish` | `opinion`, `notice`, `days` |
      | `copy` | `target` |
      | `resume` `urge` | nothing |
      | `amend` | `stage`; answer the returned `task` with `form` and `opinion` |

      An operator's `terminate` needs a second person: propose it with `POST /cases/{number}/remedies`.

      A withdrawal ends the case at once, except for an emergency admission that has begun and still owes money. That
      case records `case.withdrawn`, has `withdrawn_at`, and closes when the communities have confirmed their money.
      Meanwhile another withdrawal gets 409 `withdraw.repeated`. The ground `finished` gives the case that `end_cause`.
      An action that lists no `needs.ground` refuses one with 422 `ground.unexpected`.

      A service account can send these to a case that it has started, until the case ends (409 `case.closed`):

      | `action` | Effect | Refusals |
      | --- | --- | --- |
      | `urge` | reminds the present handlers | 409 `urge.interval` within 2 hours, `urge.daily` after 3 a day, `urge.unmanned` for a vacant post, `urge.nobody` without an open task |
      | `copy` | adds `opinion` (up to 20,000 characters) and `files` to the record, and tells the handler | 422 `opinion.required` |
      | `withdraw` | withdraws the case as described above, for the reason in `opinion` | 422 `opinion.required`, 409 `withdraw.repeated` |
    requests:
      urge:
        summary: The applicant reminds the present handlers
        body: {action: urge}
      withdraw:
        summary: The applicant withdraws the case
        body: {action: withdraw, opinion: The survey has been cancelled.}

  correctCase:
    summary: Correct a mistake in a case
    description: |
      `values` has the whole new value of each field, and `null` clears one. `opinions` corrects the texts of your
      post's answers.

      The correction takes effect at once, or its confirmers get tasks of the stage `Correction`. Meanwhile another one
      that needs confirmation gets `correction.pending`. After a point of no return, `correction.final` names the
      remedy. Closed cases can be corrected too, so events and tasks can follow `case.closed`.
    requests: &correction
      budget:
        summary: Correct the budget of a purchase
        body: {values: {budget: 69000000}, reason: Two digits were swapped.}

  previewCorrection:
    summary: See what a correction would cause
    description: Stores nothing. It shows the consequences, or the refusal as `findings`.
    requests: *correction

  command:
    summary: Read the outcome of a filing or an answer
    description: After a 202, read this until `state` is `done` or `refused`. A refusal has a `code`.
    parameters:
      id: {description: The `command` of the 202.}

  upload:
    summary: Upload a file
    description: |
      Send the multipart field `file`, and list the returned `id` in the `files` of a filing or an answer. Only its
      uploader can use it, for one case.

      Its content must be pdf, ofd, png, jpg, heic, webp, docx, xlsx, doc, xls, wps, et or txt. A wrong or missing
      extension is corrected, so take `name` from the answer. Text under another extension, such as csv, is refused.

  # Tasks

  tasks:
    summary: List your tasks
    description: Each item's `task` has the `id`, the `case`, the `stage`, and the possible answers in `options`.
    parameters:
      box:
        description: "`todo` has the tasks that wait for you, `overdue` the late ones, and `done` those that you have handled."
        example: todo

  task:
    summary: Read a task and what you can do with it
    description: |
      Each of the `actions` says whether it is `allowed` now, `why_not` otherwise, and which input it `needs`. Send its
      `action` and `answer` to `POST /tasks/{id}/actions`.
    parameters: &task
      id: {description: "The id of a task, from `GET /tasks` or from the `tasks` of a case."}

  actOnTask:
    summary: Answer a task, or pass it on
    description: |
      Each stage has its own codes for `answer`, so take one from the task's `actions`. A 202 means that the answer is
      stored but not yet applied, and `GET /commands/{id}` tells how it ends.

      | `action` | Takes |
      | --- | --- |
      | `answer` | `answer`, `opinion`, `files`; `form` or `disputed` fields where `needs` says so |
      | `answer` with `return` | `return_to`, and the `mode` `rerun`, or `straight` to skip the stages between |
      | `transfer` `delegate` `add_before` `add_after` | `target`: a `unit`, with a `user` or `role` |
      | `remove_signer` | `removed` |
      | `take_back` `urge` `read` | nothing |

      Where an action has `needs.earliest_day`, its answer may say that the step was done earlier: send `happened`, with
      a `day`. An operator's `send_back` is proposed with `POST /cases/{number}/remedies`.

      **With a `form`,** an answer changes only the fields in its stage's `writes`, and clears those of them that you
      leave out. `POST /tasks/{id}/check` says what a form still lacks, and proposes values.
      You may keep your own copy of a purchase's form, because a purchase ignores values that it has removed
      itself. These are an earlier round's bidders, final prices and report, and the prices and verdicts of sealed
      offers. In every version, an undecided sign of collusion refuses a purchase's report with `purchase.sign`.
    parameters: *task
    requests:
      accept:
        summary: office.qian accepts an admission (stage formal-review)
        body: {action: answer, answer: accept}
      agree:
        summary: A street, a community or a reviewer agrees
        body: {action: answer, answer: agree, opinion: We have no objection.}
      transfer:
        summary: office.qian gives the task to a colleague
        body: {action: transfer, target: {unit: XW-SGB, user: office.xu}, opinion: I am away this week.}

  checkCorrection:
    summary: Check the form of an answer
    description: |
      Stores nothing. Where the values decide what follows, `next` says so. `outdated` names the fields whose stored
      time has passed, and `proposed` may have new values for them.
    parameters: *task

  # Messages

  messages:
    summary: List your reminders and other messages
    description: |
      The newest come first. `kind` is `opened` for a new task, `yellow` when its deadline is near, and `red` when it is
      overdue. `escalated` is the report to a superior. After a jump of the demo's clock, a reminder can take a moment.
    response:
      items:
        - id: kfzifwng6pq4w6jzaggmxbdk3e
          kind: red
          kind_title: 红牌提醒
          case: XW-ZR-2026-014
          task: XW-ZR-2026-014.4
          subject: 红牌：协助 2027 年春季托育需求调查
          text: 「形式审查」已于 2026年9月10日（周四） 到期，亮红牌，请立即办理。
          at: "2026-09-11T01:00:00Z"
          unread: true

  # Incidents

  sweepIncidents:
    summary: Look for stuck cases now
    description: |
      The server also looks by itself. This waits at most 10 seconds, and `done` is false if the search goes on. It
      needs an operator, who in the demo is `ops.bai`.
    response: {done: true}

  incidents:
    summary: List stuck cases
    description: |
      An incident is one cause that blocks cases, such as an `overdue` task or an `unmanned` post. The most harmful
      kinds come first. `cases` has those that you may see, and `count` counts all. In the demo, sign in as `ops.bai`.
    parameters:
      case: {description: Only the incidents of the case with this number.}

  incident:
    summary: Read an incident and its remedies
    description: |
      Each of the `remedies` says whether it is `allowed`, which input it `needs`, and whether a `second` person must
      confirm it. A remedy also needs the `incident.version`.
    parameters: &incident
      id: {description: The id of an incident from `GET /incidents`.}

  remedyIncident:
    summary: Repair a stuck case
    description: |
      Applies one of the incident's `remedies`, and then looks for the cause again. **Set `version` to the incident's
      present `version`**; an older one gives 409 `incident.stale`. No remedy skips a legal step.

      | `outcome` | Meaning |
      | --- | --- |
      | `mended` | The remedy has removed the cause. |
      | `waiting` | The cause is not seen now, and counts as removed if that lasts to `until`. |
      | `stands` | The cause is still there. |
      | `gone`, `closed` | The cause has gone for another reason, or somebody has closed the incident. |
      | `unknown` | The search did not finish. |

      A remedy that needs a second person returns `pending`, an id for `POST /remedies/{id}/confirm`.
    parameters: *incident
    requests:
      extend:
        summary: Extend an overdue task, by at most the remedy's needs.days
        body: {remedy: extend, version: 1, days: 3, reason: The official was ill.}
      reassign:
        summary: Give an admission's overdue first task to office.xu, who then answers it instead of office.qian
        body: {remedy: reassign, version: 1, target: {unit: XW-SGB, user: office.xu}, reason: The official is away.}

  confirmRemedy:
    summary: Confirm a colleague's remedy
    description: Whoever proposed the remedy cannot confirm it. It is then carried out in the proposer's name.
    requests:
      confirm:
        summary: Confirm it
        body: {reason: I have checked the case.}

  # Polls

  poll:
    summary: Read a poll's state, turnout and result
    description: |
      A poll is a case of the kind `consent`, whose tasks lead from the roll to the count. `poll.state` is `preparing`,
      `open` while people vote, and then `closed`, `counted` and `final`, or `void`. `may` says what you can do now.

      After the count, `poll.result.verdict.outcome` is `passed`, `rejected`, or `invalid` if too few took part.

  rollTemplate:
    summary: Download an empty roll
    description: The table has the columns that the import of a roll expects.
    parameters:
      counting: {description: "Who has a vote, as in the poll's form.", example: household}

  importRoll:
    summary: Import the list of voters (the roll)
    description: |
      The organiser sends an xlsx or csv table as the multipart field `file`, with `accept=true`, and then answers the
      task of the stage `roll`. `examples/households.csv` in the source fits the example poll:

      ```sh
      curl -b jar -H "Idempotency-Key: $(uuidgen)" -F file=@examples/households.csv -F accept=true \
        http://127.0.0.1:8080/api/v1/polls/$NUMBER/roll
      ```

      `POST /polls/{number}/roll/check` tests the table first. A table is refused while that has open `questions`, or if
      it has bad lines and `skip_bad` is not set. From the second version on, `why` is required.

  letters:
    summary: Get the voters' codes
    description: |
      The organiser prints a letter for each voter, whose `code` casts the voter's first ballot. The codes are
      computed from a key and stored nowhere. The poll records who has fetched which.
    requests:
      all:
        summary: The first page of all voters
        body: {}

  castVote:
    summary: Cast a ballot with a voter's code
    description: |
      Needs no session, and works while the poll is `open`. Replace the example's `code` with one from
      `POST /polls/{number}/letters`. The answer is a receipt, whose `tracker` finds the ballot in the public ledger.
      To read or change that ballot, send its `receipt` with the code.
    requests:
      "yes":
        summary: Vote for the scheme
        body: {code: XXXX-XXXX-XXXX-XXXX, choice: "yes"}

  publicPoll:
    summary: Read a poll as residents see it
    description: Needs no session. After the count it has the `result`, and in `export` the address of the ballots.

  # Elections and purchases

  election:
    summary: Read an election's timetable and progress
    description: "`line` has the dates, which are planned backward from election day. The steps are tasks of the case."

  caseOffers:
    summary: Read the suppliers' offers
    description: |
      While a tender has fewer than three offers, online or counted on paper, `state` is `sealed`. Take the bidders'
      names from `withheld`, or from `proposed.bidders` of the opening's check.

  # Integration

  events:
    summary: Learn that a case has ended, or what else has happened
    description: |
      Lists what has happened in the cases that you may see, oldest first. Pass `next` as `after`, or start with
      `after=now`. While `more` is true, read again at once; otherwise wait a few seconds. An event has only ids and
      codes, so fetch the case for its texts. Ignore types that you do not know, since a later release may add some.

      | `type` | Sent when | `data` also has |
      | --- | --- | --- |
      | `case.started` | a case is filed | |
      | `case.phased` | a case goes from decision to execution | `state` |
      | `case.closed` | a case ends, in whatever way | `state` |
      | `case.withdrawn` | a case is withdrawn, but stays open until its money is settled | |
      | `case.suspended`, `case.continued` | a case is suspended, or goes on | |
      | `case.joined` | a case is joined to another, or parted from it | |
      | `case.corrected` | a value, an opinion or a reply is corrected | |
      | `task.opened`, `task.moved`, `task.reopened` | a task reaches a holder | `task`; `stage` if it opens; `yours` |
      | `task.answered` | a task is answered | `task`, `stage`, `answer` |
      | `task.closed` | a task ends without an answer | `task` |
      | `notice.posted` | a public notice appears | |
      | `ping` | somebody tests a subscription | no `case` |
      | `system.restored` | a backup is restored, which undoes later events | no `case`; `kept_until` |

    parameters:
      type: {description: Only the events of these types., example: [case.closed]}
      case: {description: Only the events of the case with this number.}
    response:
      items:
        - id: XW-ZR-2026-032_21_K7Q2M4XWPA
          type: case.closed
          timestamp: "2026-09-11T02:00:00Z"
          data: {case: XW-ZR-2026-032, seq: 21, kind: admission, state: withdrawn}
      next: "812"
      more: false

  createServiceAccount:
    summary: Create an account for another system
    description: Needs an administrator, who in the demo is `admin.shui`. The `responsible` person then issues its tokens.
    requests:
      hotline:
        summary: A hotline that files residents' reports
        body: {code: hotline, name: 12345 热线, unit: XW-CY, responsible: cy.ye, scopes: ["cases:start"], kinds: [xw-report]}

  issueToken:
    summary: Get a token for a service account
    description: |
      Only the account's responsible person can do this, and the token is shown only once. `make run` creates the
      account `portal`, which reads the district's cases. `ops.bai` is responsible for it.
    parameters: &account
      code: {description: The code of a service account., example: portal}
    requests:
      month: {summary: "For 30 days, as ops.bai", body: {days: 30}}

  subscribe:
    summary: Have events pushed to a webhook
    description: |
      The server posts each [event](#/Essentials/events) of the chosen `types` to `url`, as one JSON object. The
      operator must have allowed the host in `GONGZHI_WEBHOOK_HOSTS`, and for an internal one also its network. The
      `secret` is shown only once.

      A push is signed as a [Standard Webhook](https://www.standardwebhooks.com), so its libraries can verify it:

      | Header | Value |
      | --- | --- |
      | `webhook-id` | the event's `id` |
      | `webhook-timestamp` | the time of this attempt, in Unix seconds; refuse one that is minutes old |
      | `webhook-signature` | `v1,` and the signature in base64; for a day after a change of the secret two of them, separated by a space |

      The signature is the HMAC-SHA256 of `{webhook-id}.{webhook-timestamp}.{body}`. Its key is the `secret` without
      the prefix `whsec_`, decoded from base64.

      Answer with 2xx within 15 seconds, or the push is tried ten times in about three days. Pushes may come twice
      and in any order: drop repeats by `id`, and sort those of one case by `data.seq`.
    parameters: *account
    requests:
      closed:
        summary: Tell me when a case ends, as ops.bai
        body: {url: "http://127.0.0.1:9000/hook", types: [case.closed]}
