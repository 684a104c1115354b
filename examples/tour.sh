#!/usr/bin/env bash
# A tour of the API. It needs curl 7.82 or later, jq, and the demo that "make run" starts.
#
#   examples/tour.sh [ADDRESS]     The address is $GONGZHI_SERVER if that is set, and else http://127.0.0.1:8080.
#
# The tour moves the demo's clock forward by about ten weeks, and the clock cannot go back.
# It prints each request that changes something. Texts in the answers are Chinese, but codes are English.
set -euo pipefail
shopt -s inherit_errexit

address=${1:-${GONGZHI_SERVER:-http://127.0.0.1:8080}}
case $address in
http://* | https://*) ;;
-h | --help)
  sed -n '2,7s/^# \?//p' "$0"
  exit
  ;;
*)
  echo "The address must begin with http:// or https://, such as http://127.0.0.1:8080." >&2
  exit 2
  ;;
esac

api=${address%/}/api/v1
examples=$(dirname "$0")
scratch=$(mktemp -d)
trap 'rm -r "$scratch"' EXIT

afresh='To start afresh, stop the demo, delete the folder data/demo, and run "make run" again.'

main() {
  check_demo
  file_admission
  see_reminder
  repair_stuck_case
  admit_work
  hold_vote
  start_election
  start_purchase

  step "The tour is over"
  say "The demo's clock now shows $(today)."
  say "See the cases at $address, and the API reference at ${address%/}/api/docs."
  say "$afresh"
}

# The steps of the tour. $number is the case that a step is about.

check_demo() {
  command -v jq >/dev/null || fail "The tour needs jq: apt-get install jq"
  curl -sf -o /dev/null "$api/demo/accounts" || fail "No demo is ready at $address. Start one with \"make run\"."

  local day
  day=$(today)
  if [[ $day < 2026-09-07 ]]; then
    fail "The demo is still preparing its cases. Wait until it says that it is ready."
  elif [[ $day > 2026-09-30 ]]; then
    fail "The demo's clock already shows $day, which is too late for the tour." "$afresh"
  fi

  say "The demo's clock shows $day. This tour moves it forward by about ten weeks."
  say "GET /demo/accounts lists the officials. Each signs in with POST /session, which sets a cookie."
}

file_admission() {
  step "1. A department applies to give work to a community (work admission, 准入)"
  say "A clerk of the statistics bureau files admission.json."
  say "The tour changes the title, so that the example is still new work when you file it yourself."
  start_case tjj.sun admission '.form.title = "协助入户了解老年人用餐情况"'

  say "The case now waits for the admission office, which has three working days."
  get tjj.sun "/cases/$number" | show '.tasks[] | {id, stage, role: .holder.role, day}'
}

see_reminder() {
  step "2. Nobody answers, and the office is reminded"
  pass_deadline acceptance

  say "GET /me/messages has the official's reminder. Its kind is \"red\", because the task is overdue."
  await office.qian /me/messages ".items[] | select(.case == \"$number\" and .kind == \"red\")" |
    show '{kind, task, subject}'

  say "GET /cases/$number/events shows every reminder that fell due, up to the report to a superior."
  await ops.bai "/cases/$number/events" 'select(any(.data.rung == "escalate"))' |
    show 'map(select(.type == "task.reminded") | .data.rung)'
}

repair_stuck_case() {
  step "3. An operator finds the stuck case and repairs it"
  say "The server looks for stuck cases by itself. A sweep makes it look now."
  post ops.bai /incidents/sweep '{}' >/dev/null

  say "GET /incidents lists what is stuck, and GET /incidents/{id} says which remedies are allowed."
  local id incident
  id=$(await ops.bai "/incidents?case=$number" '.items[0].id')
  incident=$(get ops.bai "/incidents/$id")
  show '{kind: .incident.kind, state: .incident.state, remedies: [.remedies[] | select(.allowed) | .remedy]}' \
    <<<"$incident"

  say "The operator extends the deadline. The incident gives its version and the most days that he may grant."
  local order
  order=$(jq -c '{
    remedy: "extend",
    version: .incident.version,
    days: (.remedies[] | select(.remedy == "extend") | .needs.days),
    reason: "The official was ill."
  }' <<<"$incident")
  post ops.bai "/incidents/$id/remedies" "$order" | show '.results[] | {case, done}'

  post ops.bai /incidents/sweep '{}' >/dev/null
  await ops.bai "/incidents/$id" '.incident | select(.state == "resolved")' | show '{kind, state}'
}

admit_work() {
  step "4. Officials answer their tasks until the work is admitted"
  say "Each finds his task with GET /tasks?box=todo. The task's options list the possible answers."
  say "The office accepts the application. The street and the community are heard."
  answer office.qian formal-review accept
  answer jd02.wei street-hearing agree
  answer sq0201.xie community-hearing agree

  say "Six departments review it side by side."
  for member in zzb.he sgb.lv mzj.shi czj.zhang sfj.kong jw.cao; do
    answer "$member" joint-review agree
  done

  say "The joint meeting decides, and the office publishes the decision."
  answer lxh.zhao decision agree
  answer office.qian publication publish

  say "The work is admitted and on the district's list. The applicant must now pay before it may begin."
  await tjj.sun "/cases/$number" '.tasks[] | select(.state == "open" and .stage != "publication")' |
    show '{id, stage, role: .holder.role, day}'
}

hold_vote() {
  local director=sq0101.tao secretary=sq0101.jing witness=sq0101.zhong file

  step "5. Eight households vote on a bicycle shed, which needs 75 % of them (renovation poll, 表决)"
  say "The community's director files consent.json."
  start_case $director consent

  say "The Party secretary agrees. The director uploads the minutes of the residents' discussion."
  answer $secretary advice agree
  echo "A shed for twenty bicycles." >"$scratch/minutes.txt"
  file=$(upload $director /attachments "$scratch/minutes.txt" | jq .id)
  answer $director deliberation submit "{files: [$file]}"

  say "The director imports the list of voters (the roll), and displays it for objections."
  await_task $director roll >/dev/null
  upload $director "/polls/$number/roll" "$examples/households.csv" -F accept=true -F why=首次导入 | show '{voters}'
  answer $director roll publish

  say "The scheme is announced on the same day, and is displayed beside the roll."
  echo "The shed stands beside the entrance." >"$scratch/scheme.txt"
  file=$(upload $director /attachments "$scratch/scheme.txt" | jq .id)
  answer $director scheme submit "{files: [$file]}"

  say "After both displays the director freezes the roll. Voting opens on the day that the notice names."
  pass_deadline roll
  answer $director roll-objections submit
  pass_deadline notice
  await $director "/polls/$number" '.poll.state == "open"' >/dev/null

  say "Each household gets a letter with a code, and votes without signing in. Six say yes, and two say no."
  local codes choices=(yes yes yes yes yes yes no no)
  codes=$(post $director "/polls/$number/letters" '{}' | jq '[.items[].code]')
  for i in "${!choices[@]}"; do
    post nobody /vote/cast "$(jq -c "{code: .[$i], choice: \"${choices[i]}\"}" <<<"$codes")" >/dev/null
  done
  pass_deadline voting

  say "The director submits the count, and a witness confirms it. After the time for objections, it is final."
  answer $director count submit
  answer $witness witness agree
  pass_deadline opinions
  answer $director settle submit

  say "Six of eight are exactly three quarters, so the scheme has passed."
  await $director "/polls/$number" 'select(.outcome.code == "passed") | .poll.result.verdict' |
    show '{outcome, tests: [.tests[] | {met, shown}]}'
}

start_election() {
  step "6. A street starts the election of a residents' committee (换届选举)"
  say "A community has one election at a time, so the tour leaves the one in election.json to you."
  start_case jd02.wei election '.form.community = "0201"'

  say "GET /elections/$number has the dates, which are planned backward from election day. These are some:"
  await jd02.wei "/elections/$number" '.line[]?' |
    show 'select(.key | IN("committee", "roll", "nominees", "vote", "handover")) | {key, day}'
}

start_purchase() {
  step "7. A street starts the purchase of a service (政府购买服务)"
  say "Money is in fen, so the budget in purchase.json is 960,000 yuan."
  say "A street's purchases of one item add up to a legal limit, so the tour buys another item."
  start_case jd02.wei purchase '.form += {title: "课后托管服务", item: "青少年服务", need: "工作日放学后照看小学生。"}'

  say "The street first asks the communities what they need."
  await jd02.wei "/cases/$number" '.tasks[] | select(.state == "open")' | show '{id, stage, role: .holder.role, day}'
}

# What the steps do with cases.

# start_case LOGIN KIND [CHANGE] files the example of a kind, and sets $number. CHANGE is a jq filter for the body.
start_case() {
  echo "    $1: POST /cases with $2.json"
  number=$(request "$1" /cases --json "$(jq "${3:-.}" "$examples/$2.json")" | jq -r .number)
  await "$1" "/cases/$number" '.case' | show '{number, kind, state}'
}

# await_task LOGIN STAGE waits until the user has a task of the stage, and prints its id.
await_task() {
  await "$1" "/tasks?box=todo&limit=200" ".items[].task | select(.case == \"$number\" and .stage == \"$2\") | .id"
}

# answer LOGIN STAGE ANSWER [MORE] answers the user's task. MORE is an object with further fields of the body.
answer() {
  local task more=${4:-null}
  task=$(await_task "$1" "$2")
  post "$1" "/tasks/$task/actions" "$(jq -nc "{action: \"answer\", answer: \"$3\"} + $more")" >/dev/null
}

# pass_deadline CLOCK moves the demo's clock to the morning after one of the case's periods, which ends at midnight.
pass_deadline() {
  local due
  due=$(await ops.bai "/cases/$number" ".deadlines[]? | select(.clock == \"$1\") | .deadline.due")
  say "The period \"$1\" passes."
  post ops.bai /clock/jump "{\"to\":\"${due:0:10}T10:00:00+08:00\"}" >/dev/null
}

today() { get ops.bai /clock | jq -r '.now[:10]'; }

# Requests. LOGIN is a demo account, or "nobody" for a resident.

# request LOGIN PATH [CURL OPTIONS] signs the user in once, sends a request, and prints the answer. A write needs an
# Idempotency-Key: a request that is repeated with the same key is done only once.
request() {
  local login=$1 path=$2 cookies=$scratch/$1.cookies
  shift 2

  if [[ $login != nobody && ! -f $cookies ]]; then
    send /session -c "$cookies" --json "{\"login\":\"$login\",\"password\":\"gongzhi-demo-2026\"}" >/dev/null
  fi
  send "$path" -b "$cookies" -H "Idempotency-Key: $(cat /proc/sys/kernel/random/uuid)" "$@"
}

# send PATH [CURL OPTIONS] ends the tour if the server refuses the request.
send() {
  local body
  body=$(curl -sS --fail-with-body "$api$1" "${@:2}") || fail "The request to $1 failed: $body" "$afresh"
  echo "$body"
}

# get LOGIN PATH
get() { request "$1" "$2"; }

# post LOGIN PATH JSON
post() {
  echo "    $1: POST $2 $3" >&2
  request "$1" "$2" --json "$3"
}

# upload LOGIN PATH FILE [CURL OPTIONS]
upload() {
  echo "    $1: POST $2 with $(basename "$3")" >&2
  request "$1" "$2" -F "file=@$3" "${@:4}"
}

# await LOGIN PATH FILTER reads a path until the jq filter finds something, and prints that. A workflow goes on after it
# has replied, so the next task or a reminder can take a moment.
await() {
  local body found deadline=$((SECONDS + 60))
  while ((SECONDS < deadline)); do
    body=$(get "$1" "$2")
    found=$(jq -rc "($3) // empty" <<<"$body")
    if [[ -n $found ]]; then
      echo "$found"
      return
    fi
    sleep 0.5
  done
  fail "After a minute, $2 still has nothing for: $3" "$afresh"
}

# Output.

step() { printf '\n%s\n' "$1"; }
say() { echo "  $1"; }
show() { jq -c "$1" | sed 's/^/      /'; }

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

main
