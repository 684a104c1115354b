package api

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/polls/votetest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/record"
	"gongzhi/internal/staff"
	"gongzhi/server/residents"
	"gongzhi/server/servertest"
)

func staffSamples() map[string]sample {
	return map[string]sample{
		"staffTable": {path: "/staff/table", by: "admin"},
		"checkStaff": {path: "/staff/check", by: "admin", roll: map[string]string{}, file: servertest.StaffFile},
		"importStaff": {
			path: "/staff",
			by:   "admin",
			roll: map[string]string{
				"fingerprint": idempotency.Digest(fmt.Sprint(record.Staffing{}, []staff.Departure{})),
			},
			file: "单位,姓名,账号,岗位\n槐荫社区,示例-郑八,director,社区主任\n槐荫社区,示例-韩五,witness,居务监督委员会主任\n",
		},
		"openWork": {path: "/users/street2/handover", by: "admin"},
		"handOver": {path: "/users/street2/handover", by: "admin", body: `{"to":"street","reason":"调离"}`},

		"reorganise": {
			path: "/units/0101/reorganisation",
			by:   "admin",
			body: `{"action":"move","to":"XW-02"}`,
		},
		"previewReorganisation": {
			path: "/units/0101/reorganisation/preview",
			by:   "admin",
			body: `{"action":"move","to":"XW-02"}`,
		},
	}
}

const ruleProposal = `{"base":0,"choices":{"province":"甘肃","settings":[]},"reason":"本区在甘肃"}`

func forecastSamples() map[string]sample {
	return map[string]sample{
		"caseForecast": {path: "/cases/XW-ZR-2026-014/forecast", by: "clerk", body: `{}`},
		"formForecast": {path: "/procedures/admission/forecast", by: "clerk", body: `{"form":{}}`},
		"previewRules": {path: "/rules/preview", by: "admin", body: votetest.PackWith(nil)},
		"rules":        {path: "/rules", by: "admin"},
		"checkRules":   {path: "/rules/check", by: "admin", body: `{"choices":{"province":"甘肃","settings":[]}}`},
		"proposeRules": {path: "/rules/proposal", by: "admin", body: ruleProposal},
		"withdrawRules": {
			path:    "/rules/proposal",
			by:      "admin",
			status:  http.StatusNoContent,
			prepare: func(w *servertest.World) { w.As("admin").Do("POST", "/rules/proposal", ruleProposal) },
		},
		"exportRules": {path: "/rules/file", by: "admin"},
		"importRules": {
			path: "/rules/import",
			by:   "admin",
			body: `{"choices":{"settings":[]},"text":"{\"format\":\"gongzhi.rules/1\"}"}`,
		},
	}
}

func contractSamples() map[string]sample {
	of := "/contracts/c1"
	body, err := json.Marshal(purchasestest.AContract("HT-1"))
	if err != nil {
		panic(err) // texts and numbers
	}

	return map[string]sample{
		"contracts":         {path: "/contracts", by: "street"},
		"registerContract":  {path: "/contracts", by: "street", body: string(body)},
		"purchasesXLSX":     {path: "/purchases.xlsx", by: "street", prepare: stockContract},
		"contractsXLSX":     {path: "/contracts.xlsx", by: "street", prepare: stockContract},
		"awaitedContracts":  {path: "/contracts/awaited", by: "street"},
		"contractsToReview": {path: "/contracts/reviews", by: "street"},
		"scheduleTemplate":  {path: "/contracts/schedule", by: "street"},
		"readSchedule": {
			path: "/contracts/schedule",
			by:   "street",
			roll: map[string]string{},
			file: "节点,完成日期,服务内容,金额\n全年,2027-07-31,助餐,10000\n",
		},
		"contract":        {path: of, by: "director", prepare: stockContract},
		"contractXLSX":    {path: of + "/xlsx", by: "auditor", prepare: stockContract},
		"contractSlip":    {path: of + "/slips/3", by: "street", prepare: stockReturnedPayment},
		"payments":        {path: "/payments", by: "street", prepare: stockReturnedPayment},
		"paymentsXLSX":    {path: "/payments.xlsx", by: "street", prepare: stockReturnedPayment},
		"contractRelease": {path: of + "/release", by: "auditor", prepare: stockContract},
		"publicPurchases": {path: "/public/ocds"},
		"publicReleases":  {path: "/public/ocds/" + purchasestest.Bought, prepare: purchasestest.Discloses},
		"openData":        {path: "/open-data", by: "street"},
		"setOpenData":     {path: "/open-data", by: "admin", body: `{"prefix":"ocds-213czf"}`},
		"checkPayment":    {path: of + "/check", by: "street", body: `{"invoice":"88880001"}`, prepare: stockContract},
		"writeContract": {
			path:    of + "/entries",
			by:      "street",
			body:    purchasestest.AcceptedAll,
			prepare: stockContract,
		},
	}
}

func definitionSamples() map[string]sample {
	drafted := func(w *servertest.World) { w.Defines("xw-simple", library.Template("simple"), false) }
	text := fmt.Sprintf(`"definition":%s}`, library.Template("simple").Text())
	return map[string]sample{
		"definitions":      {path: "/definitions", by: "admin"},
		"createDefinition": {path: "/definitions", by: "admin", body: `{"template":"simple"}`},
		"definition":       {path: servertest.SimplePath, by: "admin", prepare: drafted},
		"draftDefinition": {
			path:    servertest.SimplePath,
			by:      "admin",
			prepare: drafted,
			body:    `{"revision":1,` + text,
		},
		"definitionFile":  {path: servertest.SimplePath + "/file", by: "admin", prepare: drafted},
		"proveDefinition": {path: servertest.SimplePath + "/proof", by: "admin", prepare: drafted, body: `{` + text},
		"rehearseDefinition": {
			path:    servertest.SimplePath + "/rehearsal",
			by:      "admin",
			prepare: drafted,
			body:    `{"revision":1}`,
		},
		"discardDefinition": {
			path:    servertest.SimplePath + "/discard",
			by:      "admin",
			prepare: drafted,
			body:    `{"revision":1}`,
			status:  204,
		},
		"publishDefinition": {
			path:    servertest.SimplePath + "/versions",
			by:      "admin",
			prepare: drafted,
			body:    `{"revision":1}`,
		},
		"reviewDefinition": {
			path: servertest.SimplePath + "/review",
			by:   "operator",
			body: `{"revision":1,"agree":true}`,
			prepare: func(w *servertest.World) {
				drafted(w)
				w.Exec("UPDATE definitions SET proposer = 'another'")
			},
		},
		"previewMigration":  {path: servertest.SimplePath + "/migration/preview", by: "admin", prepare: drafted},
		"migration":         {path: servertest.SimplePath + "/migration", by: "admin", prepare: drafted},
		"continueMigration": {path: servertest.SimplePath + "/migration/progress", by: "admin", prepare: drafted},
		"orderMigration": {
			path:    servertest.SimplePath + "/migration",
			by:      "admin",
			body:    `{"version":1,"cases":["XW-SQ-2026-001"],"reason":"新办法"}`,
			prepare: func(w *servertest.World) { w.Defines("xw-simple", library.Template("simple"), true) },
		},
		"standard": {path: "/standards/xw-simple", by: "clerk", prepare: asksForStandard},
		"confirmStandard": {
			path:    "/standards/xw-simple/confirmation",
			by:      "clerk",
			body:    `{"id":"m","agree":false,"reason":"不对"}`,
			prepare: asksForStandard,
		},
		"settleArrears": {
			path:    "/standards/xw-simple/settlement",
			by:      "clerk",
			prepare: asksForStandard,
			body:    `{"arrears":["XW-SQ-2026-001/9/2026-09-01//amount/1/2"],"note":"已补发"}`,
		},
		"reviewMigration": {
			path: servertest.SimplePath + "/migration/review",
			by:   "operator",
			body: `{"id":"m","agree":false,"reason":"不必"}`,
			prepare: func(w *servertest.World) {
				drafted(w)
				w.Exec(`INSERT INTO definition_migrations VALUES ('xw-simple', 1, '{"id":"m","kind":"xw-simple","revision":1,"state":"proposed"}')`)
			},
		},
		"retireDefinition": {
			path:    servertest.SimplePath + "/retirement",
			by:      "admin",
			body:    `{"revision":1,"retired":true}`,
			prepare: func(w *servertest.World) { w.Defines("xw-simple", library.Template("simple"), true) },
		},
	}
}

// faultSamples are the samples of the routes of faults, see samples.
func faultSamples() map[string]sample {
	return map[string]sample{
		"demoFaults":   {path: "/demo/faults", by: "operator"},
		"setDemoFault": {path: "/demo/faults/workers", by: "operator", body: `{"on":true}`},
	}
}

func electionSamples() map[string]sample {
	of := "/elections/" + electionstest.ElectionNumber
	return map[string]sample{
		"elections": {election: electionstest.Electing, path: "/elections", by: "street"},
		"caseGraph": {
			election: electionstest.Electing,
			path:     "/cases/" + electionstest.ElectionNumber + "/graph",
			by:       "street",
		},
		"caseDays": {
			election: electionstest.Electing,
			path:     "/cases/" + electionstest.ElectionNumber + "/days",
			by:       "street",
		},
		"electionsXLSX": {election: electionstest.Electing, path: "/elections.xlsx", by: "street"},
		"election":      {election: electionstest.Electing, path: of, by: "street"},
		"electorateTemplate": {
			election: electionstest.Electing,
			path:     "/elections/roll-template?format=csv",
			by:       "clerk",
		},
		"electorate": {election: electionstest.Electing, path: of + "/roll", by: "auditor"},
		"rollVoters": {election: electionstest.Enrolled, path: of + "/roll/voters?text=陈", by: "auditor"},
		"searchRoll": {
			election: electionstest.Enrolled,
			path:     of + "/roll/search",
			by:       "auditor",
			body:     `{"terms":["陈"]}`,
		},
		"electionChoices": {election: electionstest.Electing, path: of + "/choices", by: "street"},
		"electionTotals":  {election: electionstest.Electing, path: "/elections/totals", by: "street"},
		"checkElectorate": {
			election: electionstest.Electing,
			path:     of + "/roll/check",
			by:       "street",
			roll:     map[string]string{},
			file:     electionstest.VotersFile,
		},
		"importElectorate": {
			election: electionstest.Electing,
			path:     of + "/roll",
			by:       "committee",
			roll:     map[string]string{"accept": "true"},
			file:     electionstest.VotersFile,
		},
		"correctElectorate": {
			election: electionstest.Enrolled,
			path:     of + "/roll/corrections",
			by:       "committee",
			body:     `{"strike":["00001"],"why":"迁出"}`,
		},
		"objectToRoll": {
			election: electionstest.Enrolled,
			path:     of + "/roll/objections",
			by:       "committee",
			body:     `{"who":"示例-吴四","text":"漏了我"}`,
		},
		"answerRollObjection": {
			election: appealed,
			path:     of + "/roll/objections/o1/answer",
			by:       "street",
			body:     `{"answer":"已补登","upheld":true}`,
			status:   204,
		},
		"electionTrial": {election: electionstest.Electing, path: of + "/trial?day=2026-12-06", by: "street"},
		"duePosts":      {election: electionstest.Electing, path: "/elections/posts", by: "street"},
		"terms":         {election: electionstest.Electing, path: "/terms", by: "street"},
		"enterTerms": {
			election: electionstest.Electing,
			path:     "/terms",
			by:       "street",
			body:     `{"items":[{"community":"0101","ends":"2027-03-01"}]}`,
			status:   204,
		},
		"committees": {election: electionstest.Electing, path: "/committees", by: "street"},
		"rosterXLSX": {election: electionstest.Electing, path: "/committees.xlsx", by: "street"},

		"electionNotices": {election: electionstest.Electing, path: of + "/notices", by: "street"},
		"takeOverRoll": {
			election: electionstest.Refilling,
			path:     "/elections/" + electionstest.RefillNumber + "/roll/former",
			by:       "street",
		},
		"votingNow":   {election: electionstest.OnTheDay, path: "/elections/voting", by: "street"},
		"tableVoters": {election: electionstest.OnTheDay, path: of + "/ballots/1/voters?text=1", by: "witness"},
		"handOut": {
			election: electionstest.OnTheDay,
			path:     of + "/ballots/1/voters/00001",
			by:       "committee",
			body:     electionstest.AtStation,
		},
		"takeBackHandout": {
			election: electionstest.OnTheDay,
			path:     of + "/ballots/1/voters/00001",
			by:       "street",
			status:   204,
		},
		"chooseRecount": {
			election: electionstest.Witnessing,
			path:     of + "/ballots/1/recount",
			by:       "witness",
			body:     `{"stations":["第一投票站"]}`,
			status:   204,
		},
		"reopenPolls": {
			election: electionstest.Electing,
			path:     of + "/ballots/1/close",
			by:       "committee",
			status:   204,
		},
		"closePolls": {
			election: electionstest.Electing,
			path:     of + "/ballots/1/close",
			by:       "committee",
			body:     `{"issued":100}`,
			status:   204,
		},
		"enterCount": {
			election: electionstest.Electing,
			path:     of + "/ballots/1/sheets",
			by:       "street",
			body:     electionstest.CountSheet(75),
		},
	}
}

func notifySamples() map[string]sample {
	n := "/cases/XW-ZR-2026-014/deliveries"
	words := `{"subject":"催办：{{.Title}}","text":"{{.Name}}，请办理。"}`
	return map[string]sample{
		"messages":    {path: "/me/messages?unread=true", by: "member"},
		"readMessage": {path: "/me/messages/" + servertest.InPlatform + "/read", by: "member", status: 204},
		"readMessages": {
			path:   "/me/messages/read-all",
			by:     "member",
			body:   `{"through":"` + servertest.InPlatform + `"}`,
			status: 204,
		},
		"notifyChoice": {path: "/me/notify", by: "member"},
		"saveNotifyChoice": {
			path: "/me/notify",
			by:   "member",
			body: `{"channels":["mail"],"address":"li@example.cn","quiet":true,"from":"21:00","to":"08:00","digest":false}`,
		},
		"tryRobot":              {path: "/me/notify/trial", by: "member"},
		"deliveries":            {path: n, by: "member"},
		"retryDelivery":         {path: n + "/" + servertest.OverRobot + "/retry", by: "operator", status: 204},
		"notifyTemplates":       {path: "/notify/templates", by: "admin"},
		"notifyTemplate":        {path: "/notify/templates/urged", by: "admin"},
		"saveNotifyTemplate":    {path: "/notify/templates/urged", by: "admin", body: words},
		"previewNotifyTemplate": {path: "/notify/templates/urged/preview", by: "admin", body: words},
		"unreached":             {path: "/notify/unreached", by: "operator"},
		"notifyHealth":          {path: "/notify/health", by: "operator"},
	}
}

// opsSamples are the samples of the routes of 运行监控, see samples.
func opsSamples() map[string]sample {
	i := "/incidents/{incident}"
	return map[string]sample{
		"incidents": {
			path: "/incidents?kind=overdue&state=all&unit=XW-CZ&assignee=me&case=XW-ZR-2026-014&text=x",
			by:   "auditor",
		},
		"incidentCounts":      {path: "/incidents/counts", by: "admin"},
		"incidentRuns":        {path: "/incidents/runs", by: "operator"},
		"monitorRows":         {path: "/ops/rows", by: "operator"},
		"opsHealth":           {path: "/ops/health", by: "inspector"},
		"sweepIncidents":      {path: "/incidents/sweep", by: "operator"},
		"incident":            {path: i, by: "admin"},
		"acknowledgeIncident": {path: i + "/acknowledge", by: "operator", body: `{"version":1}`},
		"assignIncident":      {path: i + "/assign", by: "operator", body: `{"version":1,"user":"auditor"}`},
		"commentIncident":     {path: i + "/comment", by: "operator", body: `{"version":1,"text":"已联系"}`},
		"resolveIncident":     {path: i + "/resolve", by: "operator", body: `{"version":1,"text":"重复"}`},
		"remedyIncident": {
			path: i + "/remedies",
			by:   "operator",
			body: `{"remedy":"urge","version":1,"reason":"来电"}`,
		},
		"remedies":      {path: "/remedies?state=confirmed", by: "auditor"},
		"confirmRemedy": {path: "/remedies/r1/confirm", by: "inspector", body: `{"reason":"同意"}`},
		"declineRemedy": {path: "/remedies/r1/decline", by: "operator", body: `{"reason":"不同意"}`, status: 204},
		"batches":       {path: "/batches", by: "auditor"},
		"createBatch": {
			path: "/batches",
			by:   "operator",
			body: `{"cases":{"kind":"admission"},"remedy":"urge","reason":"来电"}`,
		},
		"batchRemedies": {path: "/batches/remedies?kind=overdue", by: "auditor"},
		"batch":         {path: "/batches/b1", by: "inspector"},
		"batchItems":    {path: "/batches/b1/items?state=planned", by: "admin"},
		"confirmBatch":  {path: "/batches/b1/confirm", by: "inspector", body: `{"version":1,"reason":"同意"}`},
		"runBatch":      {path: "/batches/b2/run", by: "operator", body: `{"version":1}`},
		"stopBatch":     {path: "/batches/b3/stop", by: "operator", body: `{"version":1}`},
		"resumeBatch":   {path: "/batches/b4/resume", by: "operator", body: `{"version":1}`},
		"caseInside":    {path: "/cases/XW-ZR-2026-014/inside", by: "operator"},
		"views":         {path: "/views?page=ops", by: "auditor"},
		"view":          {path: "/views/" + servertest.ViewID, by: "auditor"},
		"saveView": {
			path: "/views/" + servertest.ViewID,
			by:   "operator",
			body: `{"page":"ops","name":"超期","query":"kind=overdue"}`,
		},
		"deleteView": {path: "/views/" + servertest.ViewID, by: "operator", status: 204},
	}
}

// pollSamples are the samples of the routes of votes. An operator sees the case of the poll and may do nothing with it.
func pollSamples() map[string]sample {
	pollPath := "/polls/" + servertest.PollNumber
	code := `{"code":"` + pollstest.Secret().Code(servertest.PollNumber, "0003") + `"`
	objected := func(t *testing.T) *pollstest.Voting {
		v := pollstest.Over(t)
		_, err := v.Polls.AddObjection(t.Context(), servertest.PollNumber, ballot.Objection{
			ID:    "o1",
			About: "result",
			Who:   "示例-业主甲",
			Text:  "票数不对",
			At:    servertest.Monday,
		})
		require.NoError(t, err)
		return v
	}

	open := func(t *testing.T) *pollstest.Voting { return pollstest.VoteWorld(t) }
	held := func(t *testing.T) *pollstest.Voting {
		v := pollstest.VoteWorld(t)
		_, err := v.Polls.HoldPoll(t.Context(), servertest.PollNumber, ballot.Gap{
			Size:   9,
			Leaves: 2,
			Note:   "n",
			Signed: servertest.Monday,
			Found:  servertest.Monday,
		})
		require.NoError(t, err)
		return v
	}

	withPlan := func(t *testing.T) *pollstest.Voting {
		v := pollstest.VoteWorld(t)
		v.Uploads("plan", "image/jpeg", "director")
		notice := procedure.Posted{Notice: servertest.PollNumber + ".n1", Title: "表决公告", What: polls.NoticeVote}
		v.Record(servertest.PollNumber, procedure.NoticePosted,
			notice.WithFacts(polls.Enclosed{Files: []string{"plan"}}))
		return v
	}

	withoutPlan := func(t *testing.T) *pollstest.Voting {
		v := withPlan(t)
		plan, err := v.App.Cases.Reader.Attachments(t.Context(), []string{"plan"})
		require.NoError(t, err)
		withdrawal := record.FileWithdrawal{
			Case:     servertest.PollNumber,
			File:     plan[0],
			Replacer: &procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector},
		}
		require.NoError(t, v.Store.AddFileWithdrawal(t.Context(), record.Case{}, withdrawal, procedure.Holder{}))
		v.Uploaded(record.Attachment{ID: "right", Name: "方案.pdf", SHA256: "other", By: "director"})
		return v
	}
	publicFiles := "/cases/" + servertest.PollNumber + "/public-files"

	before := func(t *testing.T) *pollstest.Voting { return pollstest.Preparing(t) }
	afterAnother := func(t *testing.T) *pollstest.Voting {
		v := pollstest.NewVoting(t)
		v.Prepare()
		v.EnrolIn(v.FileAnother())
		return v
	}
	drawn := func(t *testing.T) *pollstest.Voting {
		v := pollstest.VoteWorld(t)
		v.Counted()
		return v
	}
	return map[string]sample{
		"pollDuties":   {vote: open, path: "/polls/duties", by: "clerk"},
		"rollTemplate": {vote: open, path: "/polls/roll-template?counting=owner&format=csv", by: "clerk"},
		"pollsXLSX":    {vote: open, path: "/polls.xlsx?state=open&unit=XW-01&text=听雨", by: "operator"},
		"polls":        {vote: open, path: "/polls?state=open&unit=XW-01&text=听雨&limit=20", by: "operator"},
		"poll":         {vote: open, path: pollPath, by: "operator"},
		"roll":         {vote: open, path: pollPath + "/roll", by: "operator"},
		"rollLines":    {vote: open, path: pollPath + "/roll/lines", by: "auditor"},
		"checkRoll": {
			vote: open,
			path: pollPath + "/roll/check",
			by:   "director",
			roll: map[string]string{},
			file: servertest.RollFile,
		},
		"importRoll": {
			vote: before,
			path: pollPath + "/roll",
			by:   "director",
			roll: map[string]string{"accept": "true", "why": "更正：面积"},
			file: servertest.RollFile,
		},
		"earlierRolls": {vote: before, path: pollPath + "/roll/earlier", by: "director"},
		"takeRoll": {
			vote: afterAnother,
			path: pollPath + "/roll/earlier",
			by:   "director",
			body: `{"earlier":"XW-BJ-2026-002"}`,
		},
		"objections": {vote: open, path: pollPath + "/objections", by: "operator"},
		"object": {
			vote: before,
			path: pollPath + "/objections",
			by:   "street",
			body: `{"about":"roll","who":"示例-业主乙","text":"面积不对"}`,
		},
		"answerObjection": {
			vote:   objected,
			path:   pollPath + "/objections/o1/answer",
			by:     "director",
			body:   `{"answer":"已核对登记簿","upheld":false}`,
			status: 204,
		},
		"voters":       {vote: open, path: pollPath + "/voters?silent=true", by: "street"},
		"voterBallots": {vote: open, path: pollPath + "/voters/0001/ballots", by: "auditor"},
		"letters":      {vote: open, path: pollPath + "/letters", by: "director", body: `{"building":"1"}`},
		"printSheets":  {vote: open, path: pollPath + "/sheets/print", by: "director"},
		"sheets":       {vote: open, path: pollPath + "/sheets?state=once", by: "auditor"},
		"enterSheet": {
			vote: open,
			path: pollPath + "/sheets",
			by:   "director",
			body: `{"voter":"0005","choice":"yes"}`,
		},
		"castAtDoor": {
			vote: open,
			path: pollPath + "/door",
			by:   "director",
			body: `{"voter":"0006","choice":"no","files":["p1"],"witness":"示例-周六"}`,
		},
		"markSigned": {vote: open, path: pollPath + "/signed", by: "director", body: `{"voter":"0007"}`, status: 204},
		"statePaper": {
			vote: func(t *testing.T) *pollstest.Voting {
				return pollstest.VoteWorld(t, pollstest.Extendable)
			},
			path:   pollPath + "/sheets/received",
			by:     "director",
			body:   `{"ballots":2}`,
			status: 204,
		},
		"setSheetAside": {
			vote: open,
			path: pollPath + "/sheets/aside",
			by:   "director",
			body: `{"voter":"0005","ground":"unsigned"}`,
		},
		"reissueLetter": {
			vote:   open,
			path:   pollPath + "/letters/reissue",
			by:     "director",
			body:   `{"voter":"0003"}`,
			status: 204,
		},
		"spotCheck": {vote: drawn, path: pollPath + "/spot-check", by: "witness"},
		"recordCall": {
			vote:   drawn,
			path:   pollPath + "/spot-check",
			by:     "witness",
			body:   `{"voter":"0001","answer":"voted"}`,
			status: 204,
		},
		"door":       {vote: open, path: pollPath + "/door", by: "director"},
		"doorHomes":  {vote: open, path: pollPath + "/door/homes", by: "director"},
		"paperEntry": {vote: open, path: pollPath + "/paper", by: "director"},
		"nameEnterers": {
			vote:   open,
			path:   pollPath + "/enterers",
			by:     "director",
			body:   `{"users":["clerk"]}`,
			status: 204,
		},
		"caseClerks": {vote: before, path: "/cases/" + servertest.PollNumber + "/clerks", by: "director"},
		"nameClerks": {
			vote: before,
			path: "/cases/" + servertest.PollNumber + "/clerks",
			by:   "director",
			body: `{"users":["committee"]}`,
		},
		"nameCanvassers": {
			vote:   open,
			path:   pollPath + "/canvassers",
			by:     "director",
			body:   `{"users":["clerk"]}`,
			status: 204,
		},
		"chooseVotingDays": {
			vote:   before,
			path:   pollPath + "/days",
			by:     "director",
			body:   `{"first":"2026-11-02","last":"2026-11-16"}`,
			status: 204,
		},
		"certified": {
			vote: pollstest.Elsewhere,
			path: pollPath + "/certified",
			by:   "director",
			body: servertest.Certificate,
		},
		"withholdAreas":  {vote: before, path: pollPath + "/withhold-areas", by: "director", status: 204},
		"choicesXLSX":    {vote: pollstest.Over, path: pollPath + "/choices.xlsx", by: "auditor"},
		"exportFullPoll": {vote: pollstest.Over, path: pollPath + "/export", by: "auditor"},
		"resumePoll": {
			vote:   held,
			path:   pollPath + "/resume",
			by:     "admin",
			body:   `{"reason":"没有更新的备份"}`,
			status: 204,
		},
		"textReminder":     {vote: open, path: pollPath + "/text-reminder", by: "director"},
		"sendTextReminder": {vote: open, path: pollPath + "/text-reminder", by: "director"},
		"reminders":        {vote: open, path: pollPath + "/reminders", by: "director", body: `{}`},
		"openVote":         {vote: open, path: "/vote/open", body: code + `}`},
		"castVote":         {vote: open, path: "/vote/cast", body: code + `,"choice":"yes"}`},
		"publicPoll":       {vote: open, path: "/public" + pollPath},
		"receipt":          {vote: open, path: "/public" + pollPath + "/receipts/{tracker}"},
		"publicPollFile":   {vote: withPlan, path: "/public" + pollPath + "/files/plan"},
		"exportPoll":       {vote: pollstest.Over, path: "/public" + pollPath + "/export"},

		"publicFiles": {vote: withPlan, path: publicFiles, by: "director"},
		"withdrawFile": {
			vote: withPlan,
			path: publicFiles + "/withdrawal",
			by:   "director",
			body: `{"file":"plan","reason":"含有住户电话"}`,
		},
		"replaceFile": {
			vote: withoutPlan,
			path: publicFiles + "/replacement",
			by:   "director",
			body: `{"file":"plan","files":["right"]}`,
		},
	}
}

func registerSamples() map[string]sample {
	const sheet = `{"version":0,"systems":[{"title":"组织","indicators":[{"title":"办结","source":{"way":"cases","kind":"admission"},"target":1,"weight":1}]}]}`
	const file = "事项,理由\n示例医院,结对\n"
	of := "?register=" + url.QueryEscape("示例台账")

	writes := func(w *servertest.World) {
		d := library.Template("simple")
		d.Starts, d.Form[0].Title = []procedure.Role{procedure.StreetOffice}, "事项"
		d.Order = append([]flow.Line{
			{Name: "row", Enter: &flow.Entry{Register: "示例台账", Fields: []string{"matter", "reason"}}},
		}, d.Order...)
		w.Defines("xw-listed", d, true)
	}

	imported := func(w *servertest.World) {
		writes(w)
		servertest.Read[record.RegisterImport](w.T,
			w.As("street").Brings("/registers/imports"+of, file, "accept", "true"))
		w.Exec("UPDATE register_imports SET id = 'IMPORT'")
	}
	return map[string]sample{
		"registerTargets":  {path: "/registers/targets", by: "street"},
		"registerTemplate": {path: "/registers/template" + of, by: "street", prepare: writes},
		"checkRegister": {
			path:    "/registers/check" + of,
			by:      "street",
			prepare: writes,
			roll:    map[string]string{},
			file:    file,
		},
		"importRegister": {
			path:    "/registers/imports" + of,
			by:      "street",
			prepare: writes,
			roll:    map[string]string{"accept": "true"},
			file:    file,
		},
		"registerImports": {path: "/registers/imports" + of, by: "street", prepare: writes},
		"withdrawRegisterImport": {
			path:    "/registers/imports/IMPORT" + of,
			by:      "street",
			prepare: imported,
			status:  204,
		},
		"registers":     {path: "/registers?district=XW", by: "street"},
		"registerRows":  {path: "/registers/rows" + servertest.OfPartners + "&district=XW", by: "street"},
		"registerNames": {path: "/registers/names" + servertest.OfPartners, by: "street"},
		"registerXLSX": {
			path:    "/registers.xlsx" + servertest.OfPartners + "&district=XW",
			by:      "street",
			prepare: func(w *servertest.World) { w.Pairs(1, "结对中", `{"name":"示例医院"}`) },
		},
		"indicators": {path: "/indicators?unit=0101", by: "street"},
		"indicatorItems": {
			path: "/indicators/items?unit=0101&indicator=" + url.QueryEscape("结对的驻区单位"),
			by:   "street",
		},
		"indicatorSheet":     {path: "/indicators/sheets/XW", by: "admin"},
		"saveIndicatorSheet": {path: "/indicators/sheets/XW", by: "admin", body: sheet, status: 204},
	}
}

func reportSamples() map[string]sample {
	return map[string]sample{
		"briefing":        {path: "/briefing", by: "street"},
		"briefingFile":    {path: "/briefing.docx", by: "street"},
		"overview":        {path: "/overview", by: "street"},
		"casesXLSX":       {path: "/cases.xlsx", by: "street"},
		"dueTasksXLSX":    {path: "/board/deadlines.xlsx", by: "street"},
		"dueBoard":        {path: "/board/deadlines", by: "street"},
		"dueTasks":        {path: "/board/deadlines/tasks?column=overdue", by: "street"},
		"performance":     {path: "/reports/performance", by: "street"},
		"performanceXLSX": {path: "/reports/performance.xlsx?from=2026-09-01&to=2026-09-30", by: "street"},
		"burden":          {path: "/reports/burden", by: "street"},
		"burdenCases":     {path: "/reports/burden/cases?year=2026&row=0101", by: "street"},
		"burdenXLSX":      {path: "/reports/burden.xlsx", by: "street"},

		// These worlds have no engine to bring a case to the meeting, so the right person gets as far as a refusal.
		"meeting": {path: "/meeting", by: "office"},
		"enterMeetingResult": {
			path:   "/cases/XW-ZR-2026-014/meeting-result",
			by:     "office",
			body:   `{"day":"2026-09-07","answer":"agree"}`,
			status: http.StatusConflict,
		},
		"confirmMeetingResult": {
			path:    "/cases/XW-ZR-2026-014/meeting-result/confirm",
			by:      "member",
			prepare: hasEnteredResult,
			body:    `{"fingerprint":"outdated"}`,
			status:  http.StatusConflict,
		},
	}
}

func residentSamples() map[string]sample {
	notice, objections := "/public/notices/"+servertest.DisplayID, "/cases/"+servertest.DisplayCase+"/objections"
	code := `{"code":"` + residents.CodeOf(servertest.LampKey) + `"`
	return map[string]sample{
		"publicNotice": {path: notice, prepare: (*servertest.World).Displays},
		"objectPublicly": {
			path:    notice + "/objections",
			prepare: (*servertest.World).Displays,
			body:    `{"text":"情况不实"}`,
		},
		"caseObjections": {path: objections, by: "street", prepare: (*servertest.World).Displays},
		"takeObjection": {
			path:    objections,
			by:      "director",
			prepare: (*servertest.World).Displays,
			body:    `{"notice":"` + servertest.DisplayID + `","text":"情况不实"}`,
		},
		"replyToObjections": {
			path:    objections + "/replies",
			by:      "street",
			prepare: (*servertest.World).Displays,
			body:    `{"nos":[1],"upheld":false,"answer":"已核查"}`,
		},
		"publicForms": {path: "/public/forms"},
		"filePublicly": {
			path:    "/public/cases",
			prepare: (*servertest.World).TakesReports,
			roll:    map[string]string{"kind": "xw-report", "form": servertest.LampForm},
		},
		"followCase": {path: "/public/cases/follow", prepare: (*servertest.World).CalledBack, body: code + `}`},
		"computeForm": {
			path:    "/public/forms/computed",
			prepare: (*servertest.World).TakesReports,
			body:    `{"kind":"xw-report","form":"{}"}`,
		},
		"issueSlip": {
			path:    "/cases/" + servertest.ReportNumber + "/slip",
			by:      "director",
			prepare: (*servertest.World).AskedToSupplement,
		},
		"correctAsResident": {
			path:    "/public/cases/correction",
			prepare: (*servertest.World).AskedToSupplement,
			roll: map[string]string{
				"code":    residents.CodeOf(servertest.LampKey),
				"task":    "t1",
				"answer":  "submit",
				"form":    servertest.LampForm,
				"opinion": "不用补",
			},
		},
		"answerAsResident": {
			path:    "/public/cases/answer",
			prepare: (*servertest.World).CalledBack,
			body:    code + `,"task":"t3","answer":"satisfied"}`,
		},
		"residentLetter": {path: "/public/cases/letter", prepare: issuedToResident, body: code + `,"id":"7"}`},
		"residentEnclosure": {
			path:    "/public/cases/enclosure",
			prepare: issuedToResident,
			body:    code + `,"id":"7","file":"f1"}`,
		},
	}
}

// samples has a valid request for every route, and somebody who may make it. The matrix below is complete by
// construction: a route without a sample fails.
func samples(world *servertest.World) map[string]sample {
	casePath := "/cases/XW-ZR-2026-014"
	all := map[string]sample{
		"login":  {path: "/session", body: `{"login":"clerk","password":"` + servertest.Password + `"}`},
		"logout": {path: "/session", by: "clerk", status: 204},
		"me":     {path: "/session", by: "clerk"},
		"switchPost": {
			path:    "/session/post",
			by:      "clerk",
			body:    `{"post":"p-clerk"}`,
			foreign: `{"post":"p-admin"}`,
		},
		"changePassword": {
			path:   "/session/password",
			by:     "clerk",
			body:   `{"old":"` + servertest.Password + `","new":"Xingwu-2027-tj"}`,
			status: 204,
		},
		"demoAccounts":    {path: "/demo/accounts"},
		"enterDemo":       {path: "/demo/session", body: `{"login":"clerk"}`},
		"demoNext":        {path: "/demo/cases/XW-ZR-2026-014/next", by: "clerk"},
		"jumpReminders":   {path: "/clock/reminders?after=0", by: "clerk"},
		"procedures":      {path: "/procedures", by: "clerk"},
		"procedure":       {path: "/procedures/admission", by: "clerk"},
		"check":           {path: "/procedures/admission/check", by: "clerk", body: `{"form":{}}`},
		"procedureGraph":  {path: "/procedures/admission/graph", by: "clerk"},
		"standing":        {path: "/procedures/admission/standing", by: "clerk"},
		"drafts":          {path: "/drafts", by: "clerk"},
		"createDraft":     {path: "/drafts", by: "clerk", body: `{"kind":"admission","title":"x","form":{}}`},
		"draft":           {path: "/drafts/d1", by: "clerk"},
		"saveDraft":       {path: "/drafts/d1", by: "clerk", body: `{"version":1,"title":"x","form":{}}`},
		"deleteDraft":     {path: "/drafts/d1", by: "clerk", status: 204},
		"upload":          {path: "/attachments", by: "clerk", upload: true},
		"aboutAttachment": {path: "/attachments/f1/about", by: "clerk"},
		"download":        {path: "/attachments/f1", by: "clerk"},
		"startCase":       {path: "/cases", by: "clerk", body: `{"kind":"admission","form":{}}`, status: 201},
		"cases":           {path: "/cases", by: "clerk"},
		"case":            {path: casePath, by: "clerk"},
		"caseEvents":      {path: casePath + "/events", by: "member"},
		"caseDeadline":    {path: casePath + "/deadlines/approval", by: "office"},
		"verifyCase":      {path: casePath + "/verify", by: "auditor"},
		"exportCase":      {path: casePath + "/archive.zip", by: "auditor", body: `{}`},
		"archiveKey":      {path: "/public/archive-keys/XW-ZR-2026-014"},
		"proposeCaseRemedy": {
			path: casePath + "/remedies",
			by:   "operator",
			body: `{"remedy":"terminate","reason":"依据不足"}`,
		},
		"actOnCase": {
			path: casePath + "/actions",
			by:   "operator",
			body: `{"action":"suspend","opinion":"依据不足"}`,
		},
		"caseCorrections": {path: casePath + "/corrections", by: "member"},
		"previewCorrection": {
			path: casePath + "/corrections/preview",
			by:   "clerk",
			body: `{"values":{"title":"入户摸底"}}`,
		},
		"correctCase": {
			path:    casePath + "/corrections",
			by:      "clerk",
			prepare: nameFields,
			body:    `{"values":{"title":"入户摸底"},"reason":"写错了"}`,
		},
		"withdrawCorrection": {path: casePath + "/corrections/withdraw", by: "clerk", prepare: proposeCorrection},
		"tasks":              {path: "/tasks", by: "member"},
		"deskDuties":         {path: "/duties", by: "member"},
		"casePayments":       {path: casePath + "/payments", by: "member", prepare: pays},
		"returnPayment": {
			path:    "/payments/case-" + payingTask + ".1/return",
			by:      "member",
			prepare: pays,
			body:    `{"day":"` + calendar.DateOf(servertest.Monday).String() + `","why":"账号不存在","slip":"slip"}`,
			status:  http.StatusNoContent,
		},
		"repeatPayment": {
			path:    "/payments/case-" + payingTask + ".2/transfer",
			by:      "member",
			prepare: paysInVain,
			body:    `{"day":"` + calendar.DateOf(servertest.Monday).String() + `","voucher":"记-2","files":["slip"]}`,
		},
		"waivePayment": {
			path:    "/payments/case-" + payingTask + ".2/waiver",
			by:      "member",
			prepare: paysInVain,
			body:    `{"ground":"not_owed","why":"收款人已去世"}`,
		},
		"settleDebt": {
			path:    casePath + "/settlement",
			by:      "clerk",
			prepare: (*servertest.World).EndsInDebt,
			body:    `{"note":"已经付清"}`,
		},
		"disputeSettlement": {
			path:    casePath + "/settlement/dispute",
			by:      "clerk",
			prepare: (*servertest.World).EndsSettled,
			body:    `{"note":"尚未收到"}`,
		},
		"counts":        {path: "/tasks/counts", by: "member"},
		"taskReceivers": {path: world.TaskPath(world.TaskID) + "/receivers", by: "member"},
		"duplicates":    {path: world.TaskPath(world.TaskID) + "/duplicates", by: "member"},
		"task":          {path: world.TaskPath(world.TaskID), by: "member"},
		"actOnTask": {
			path: world.TaskPath(world.TaskID) + "/actions",
			by:   "member",
			body: `{"action":"answer","answer":"agree"}`,
		},
		"checkCorrection": {
			path:    world.TaskPath(world.TaskID) + "/check",
			by:      "member",
			body:    `{"form":{}}`,
			prepare: func(w *servertest.World) { w.Kind.Stages[0].EditsForm = true },
		},
		"copies": {path: "/copies", by: "street", prepare: (*servertest.World).CopyToStreet},
		"readCopy": {
			path:    "/copies/" + servertest.CopyID + "/read",
			by:      "street",
			prepare: (*servertest.World).CopyToStreet,
		},
		"command":     {path: "/commands/c1", by: "clerk"},
		"lists":       {path: "/lists", by: "street"},
		"list":        {path: "/lists/XW/versions/current", by: "street"},
		"listDiff":    {path: "/lists/XW/diff?from=2026.2&to=2026.3", by: "street"},
		"searchList":  {path: "/lists/XW/search?q=%E6%89%AB%E7%A0%81%E7%8E%87", by: "street"},
		"askList":     {path: "/lists/XW/question?q=%E6%89%AB%E7%A0%81%E7%8E%87", by: "street"},
		"starterList": {path: "/lists/starter", by: "street"},
		"editList": {
			path: "/lists/XW/edits",
			by:   "office",
			body: `{"base":"2026.3","items":[{"title":"居务公开","kind":"duty"}]}`,
		},
		"listTable": {path: "/lists/XW/table", by: "street"},
		"checkList": {path: "/lists/XW/check", by: "office", roll: map[string]string{}, file: "事项,类别\n居务公开,职责\n"},
		"importList": {
			path: "/lists/XW/versions",
			by:   "office",
			roll: map[string]string{"accept": "true", "base": "2026.3"},
			file: "事项,类别\n居务公开,职责\n",
		},
		"retention": {
			path: "/cases/" + servertest.PollNumber + "/retention",
			by:   "director",
			vote: func(t *testing.T) *pollstest.Voting { return pollstest.Preparing(t) },
		},
		"holdRoll": {
			path: "/cases/" + servertest.PollNumber + "/retention",
			by:   "auditor",
			body: `{"held":true,"why":"诉讼未了"}`,
			vote: func(t *testing.T) *pollstest.Voting { return pollstest.Preparing(t) },
		},
		"caseList":       {path: casePath + "/list", by: "clerk"},
		"alikeCases":     {path: casePath + "/alike", by: "clerk"},
		"notices":        {path: "/notices?kind=list&open=true", by: "street"},
		"notice":         {path: "/notices/XW-ZR-2026-014.n6", by: "stranger"},
		"noticeFile":     {path: "/notices/XW-ZR-2026-014.n6/docx", by: "stranger"},
		"previewNotices": {path: world.TaskPath(world.TaskID) + "/notices", by: "member", body: `{"answer":"agree"}`},
		"roles":          {path: "/roles", by: "street"},
		"units":          {path: "/units", by: "street"},
		"createUnit": {
			path: "/units",
			by:   "admin",
			body: `{"code":"0102","name":"石榴巷社区","level":"community","parent":"XW-01"}`,
		},
		"changeUnit": {path: "/units/XW-01", by: "admin", body: `{"name":"梧桐里街道"}`},
		"unitPeople": {path: "/units/XW-CZ/people", by: "street"},
		"people":     {path: "/people?text=cl&levels=department", by: "street"},
		"users":      {path: "/users?text=cl", by: "street"},
		"createUser": {
			path: "/users",
			by:   "admin",
			body: `{"id":"newbie","name":"示例-新","password":"Lingqi-2026-ab"}`,
		},
		"changeUser": {path: "/users/street2", by: "admin", body: `{"disabled":true}`},
		"createPost": {
			path: "/posts",
			by:   "admin",
			body: `{"user":"street2","unit":"XW-01","role":"street.office","from":"2026-09-01"}`,
		},
		"preparations": {path: "/preparations", by: "clerk"},
		"prepareFiling": {
			path:    "/preparations",
			by:      "aide",
			prepare: hasAssistant,
			body:    `{"kind":"admission","form":{"title":"摸底"}}`,
		},
		"preparation": {path: "/preparations/prepared", by: "aide", prepare: hasAssistant},
		"returnPreparation": {
			path:    "/preparations/prepared/return",
			by:      "clerk",
			prepare: hasAssistant,
			body:    `{"reason":"补上依据"}`,
			status:  204,
		},
		"withdrawPreparation": {path: "/preparations/prepared", by: "aide", prepare: hasAssistant, status: 204},
		"preparingDetail":     {path: "/tasks/XW-ZR-2026-014.7/preparation", by: "aide", prepare: hasAssistant},
		"prepareAnswer": {
			path:    "/tasks/XW-ZR-2026-014.7/preparation",
			by:      "aide",
			prepare: hasAssistant,
			body:    `{"action":"answer","answer":"agree"}`,
		},
		"placePost": {
			path:    "/posts/deputy-post/placement",
			by:      "admin",
			prepare: hasUnlevelledPost,
			body:    `{"office":"党政办","heads_office":true,"superior":"street"}`,
		},
		"confirmLevels": {
			path:    "/post-types/levels",
			by:      "admin",
			prepare: hasUnlevelledPost,
			body:    `{"posts":["deputy"]}`,
			status:  204,
		},
		"postTypes":        {path: "/post-types", by: "admin"},
		"createCustomPost": {path: "/post-types", by: "admin", body: `{"title":"副主任","duties":["assistant"]}`},
		"changeCustomPost": {
			path:    "/post-types/cashier",
			by:      "admin",
			prepare: hasCashier,
			body:    `{"title":"会计","duties":[],"version":1}`,
		},
		"deleteCustomPost": {path: "/post-types/cashier", by: "admin", prepare: hasCashier, status: 204},
		"setup":            {path: "/setup", by: "admin"},
		"changeSetup": {
			path:   "/setup",
			by:     "admin",
			body:   `{"district":"XW","in_use":["admission"]}`,
			status: 204,
		},
		"reissuePasswords": {path: "/setup/passwords", by: "admin", body: `{"district":"XW"}`},
		"offerPhrase":      {path: "/backup-phrase", by: "admin", status: 409},
		"confirmPhrase":    {path: "/backup-phrase", by: "admin", body: `{"phrase":"1"}`, status: 409},
		"founding":         {path: "/founding"},
		"found": {
			path:   "/founding",
			body:   `{"secret":"A","user":{"id":"first","name":"示例-首任","password":"Lingqi-2026-ab"}}`,
			status: 409,
		},
		"endPost":     {path: "/posts/p-street2", by: "admin", status: 204},
		"delegations": {path: "/delegations", by: "member"},
		"createDelegation": {
			path: "/delegations",
			by:   "member",
			body: `{"to":"clerk","begin":"2026-09-21","end":"2026-09-30"}`,
		},
		"revokeDelegation": {path: "/delegations/g1", by: "member", status: 204},
		"accountChecks":    {path: "/account-checks", by: "auditor"},
		"verifyAccounts": {
			path:    "/account-checks",
			by:      "auditor",
			prepare: hasReset,
			body:    `{"changes":["reset"],"reason":"电话核实"}`,
			status:  204,
		},
		"officers":    {path: "/officers", by: "admin"},
		"deeds":       {path: "/deeds?kind=sign_in&person=a&from=2026-09-01&to=2026-09-30", by: "auditor"},
		"deedsXLSX":   {path: "/deeds.xlsx?thing=admin", by: "auditor"},
		"verifyDeeds": {path: "/deeds/verify", by: "auditor"},
		"signIns":     {path: "/me/sign-ins", by: "clerk"},
		"calendars":   {path: "/calendars", by: "clerk"},
		"readCalendar": {
			path: "/calendars/read",
			by:   "admin",
			body: `{"text":"关于2027年部分节假日安排的通知 一、元旦：1月1日（周五）放假"}`,
		},
		"previewCalendar": {path: "/calendars/2026/preview", by: "admin", body: world.Calendar2026()},
		"calendarChanges": {path: "/calendars/changes", by: "admin"},
		"redate":          {path: "/calendars/redate", by: "admin", body: `{"all":true,"reason":"放假安排有误"}`},
		"saveCalendar":    {path: "/calendars/2026", by: "admin", body: world.Calendar2026()},
		"clock":           {path: "/clock", by: "clerk"},
		"jump":            {path: "/clock/jump", by: "clerk", body: `{"to":"next"}`},
		"stream":          {path: "/stream", by: "clerk", streaming: true},
		"openapi":         {path: "/openapi.json"},
		"signInNotice":    {path: "/session/notice"},
	}

	maps.Copy(all, pollSamples())
	maps.Copy(all, staffSamples())
	maps.Copy(all, forecastSamples())
	maps.Copy(all, electionSamples())
	maps.Copy(all, opsSamples())
	maps.Copy(all, faultSamples())
	maps.Copy(all, feedbackSamples())
	maps.Copy(all, notifySamples())
	maps.Copy(all, reportSamples())
	maps.Copy(all, registerSamples())
	maps.Copy(all, definitionSamples())
	maps.Copy(all, connectionSamples())
	maps.Copy(all, residentSamples())
	maps.Copy(all, systemSamples())
	maps.Copy(all, contractSamples())
	maps.Copy(all, offerSamples())
	maps.Copy(all, signInSamples())
	maps.Copy(all, ssoSamples())
	maps.Copy(all, workplaceSamples())
	maps.Copy(all, documentSamples(world))
	return all
}

func ssoSamples() map[string]sample {
	return map[string]sample{
		"offerSSO":  {path: "/sso"},
		"beginSSO":  {path: "/sso/attempts"},
		"finishSSO": {path: "/sso/session", body: `{"secret":"s","state":"s","grant":"1,a,clerk"}`},
		"leaveSSO":  {path: "/sso/session", by: "clerk"},
	}
}

func signInSamples() map[string]sample {
	prepared := func(user string) func(*servertest.World) {
		return func(w *servertest.World) {
			require.NoError(w.T, w.PrepareFactor(w.T.Context(), user, "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"))
		}
	}
	return map[string]sample{
		"prove": {
			path:   "/session/proof",
			by:     "clerk",
			body:   `{"password":"` + servertest.Password + `"}`,
			status: 204,
		},
		"signInRules":      {path: "/session/rules", by: "admin"},
		"saveSignInRules":  {path: "/session/rules", by: "admin", body: `{"factor":true,"days":90,"former":5}`},
		"siteInfo":         {path: "/site", by: "admin"},
		"saveSiteInfo":     {path: "/site", by: "admin", body: `{"sponsor":"示例区人民政府"}`},
		"siteFooter":       {path: "/public/site"},
		"sessions":         {path: "/me/sessions", by: "clerk"},
		"endOtherSessions": {path: "/me/sessions", by: "clerk", status: 204},
		"endSession":       {path: "/me/sessions/none", by: "clerk", status: 404},
		"factor":           {path: "/me/factor", by: "clerk"},
		"prepareFactor":    {path: "/me/factor", by: "clerk"},
		"startFactor":      {path: "/me/factor", by: "clerk", body: `{"code":"000000"}`, status: 422},
		"dropFactor":       {path: "/me/factor", by: "clerk", status: 204, prepare: prepared("clerk")},
		"renewRecoveries":  {path: "/me/factor/recoveries", by: "clerk", status: 404},
		"userContact":      {path: "/users/street2/contact", by: "admin"},
		"changeContact":    {path: "/users/street2/contact", by: "admin", body: `{"phone":"13800000000"}`},
		"notifyChannels":   {path: "/notify/channels", by: "admin"},
		"saveNotifyChannels": {
			path: "/notify/channels",
			by:   "admin",
			body: `{"routes":[{"kind":"urged","workplace":true,"mail":false,"sms":"always"}]}`,
		},
		"userIdentity": {path: "/users/street2/identity", by: "admin"},
		"bindIdentity": {path: "/users/street2/identity", by: "admin", body: `{"login":"street@example.cn"}`},
		"resetFactor":  {path: "/users/street2/factor", by: "admin", prepare: prepared("street2")},
	}
}

func offerSamples() map[string]sample {
	evaluation := "/cases/" + purchasestest.Bought + "/evaluation"
	path := "/cases/" + purchasestest.Bought + "/offers"
	bought := servertest.FiledBy("street")

	return map[string]sample{
		"caseArchive":    {path: "/cases/" + purchasestest.Bought + "/archive", by: "clerk"},
		"caseLots":       {path: "/cases/" + purchasestest.Bought + "/lots", by: "clerk"},
		"casePlacements": {path: "/cases/" + purchasestest.Bought + "/placements", by: "clerk"},
		"placeNotice": {
			path:   "/cases/" + purchasestest.Bought + "/placements",
			by:     "street",
			body:   `{"notice":"n1","retract":true}`,
			config: bought,
			prepare: func(w *servertest.World) {
				purchasestest.Invites(w)
				w.Record(purchasestest.Bought, procedure.NoticePosted, procedure.Posted{Notice: "n1", Title: "采购公告"})
			},
		},
		"caseLetters": {path: "/cases/" + purchasestest.Bought + "/letters", by: "clerk"},
		"registerLetter": {
			path:   "/cases/" + purchasestest.Bought + "/letters/LETTER",
			by:     "street",
			body:   `{}`,
			status: 201,
			config: bought,
			prepare: func(w *servertest.World) {
				m := purchasestest.Invites(w)
				require.Equal(w.T, http.StatusSeeOther, m.Registers(purchasestest.Sunny).Writes("steps", "评审有误").Code)
				w.Exec("UPDATE supplier_letters SET id = 'LETTER'")
			},
		},
		"suppliers": {path: "/suppliers", by: "street"},
		"judgeMandate": {
			path:    "/suppliers/SUPPLIER/mandates/MANDATE",
			by:      "street",
			body:    `{"confirmed":true}`,
			config:  bought,
			prepare: purchasestest.Proven,
		},
		"mandateFile": {
			path:    "/suppliers/SUPPLIER/mandates/MANDATE",
			by:      "street",
			config:  bought,
			prepare: purchasestest.Proven,
		},
		"giveResetCode": {
			path:    "/suppliers/SUPPLIER/reset",
			by:      "street",
			config:  bought,
			prepare: purchasestest.Proven,
		},
		"requestSupplierReset": {
			path: "/supplier-resets",
			by:   "street",
			body: `{"code":"` + purchasestest.Sunny + `"}`,
		},
		"supplierResets": {path: "/supplier-resets", by: "street"},
		"decideSupplierReset": {
			path:    "/supplier-resets/RESET",
			by:      "inspector",
			body:    `{"confirmed":true}`,
			config:  bought,
			prepare: purchasestest.Proven,
		},
		"caseEvaluation": {path: evaluation, by: "clerk"},
		"computeEvaluation": {
			path:    evaluation,
			by:      "member",
			body:    `{"form":{}}`,
			config:  bought,
			prepare: purchasestest.Evaluates,
		},
		"inviteMember": {
			path:    evaluation + "/links",
			by:      "member",
			body:    `{"name":"岑评","form":{"judges":[{"name":"岑评"}]}}`,
			config:  bought,
			prepare: purchasestest.Evaluates,
		},
		"changeMember": {
			path:    evaluation + "/members",
			by:      "member",
			body:    `{"name":"岑评","action":"replace","why":"生病"}`,
			status:  204,
			config:  bought,
			prepare: purchasestest.Evaluates,
		},
		"caseOffers": {path: path, by: "clerk"},
		"offerFile": {
			path:   path + "/1/files/1",
			by:     "street",
			config: bought,
			prepare: func(w *servertest.World) {
				m := purchasestest.Invites(w)
				require.Equal(w.T, http.StatusSeeOther,
					m.Registers(purchasestest.Sunny).Offers("5", "", "响应.txt:明细").Code)
				m.Opens()
			},
		},
	}
}

// hasReset adds a reset by the administrator, after which the holder has set a password.
func hasReset(w *servertest.World) {
	w.Exec("INSERT INTO account_controls VALUES ('reset', 'street2', 'admin', 'password', ?, ?, 0, '', '')",
		w.Now.UnixMicro(), w.Now.UnixMicro())
}

// nameFields gives the sample procedure a schema, without which no field can be corrected.
func nameFields(w *servertest.World) {
	w.Kind.Schema = []byte(`{"properties":{"title":{"title":"事项"}}}`)
}

const payingTask = servertest.SampleNumber + ".90"

// pays records that the member has paid in payingTask, and uploads a bank's slip.
func pays(w *servertest.World) {
	stage := &w.Kind.Stages[0]
	stage.Pays = &procedure.Payout{}
	payer := servertest.Actor("member")
	w.OpenTask(servertest.SampleNumber, procedure.Opened{
		Task:    payingTask,
		Stage:   stage.Name,
		Round:   2,
		Holder:  procedure.Holder{Unit: payer.Unit, Role: payer.Role},
		Options: stage.Options,
	})
	w.Record(servertest.SampleNumber, procedure.TaskAnswered, procedure.Answered{
		Task:   payingTask,
		Stage:  stage.Name,
		Round:  2,
		Answer: procedure.Paid,
	})
	w.Uploads("slip", "image/jpeg", "member")
}

// paysInVain records a payment and its return.
func paysInVain(w *servertest.World) {
	pays(w)
	c := servertest.NewCommand("member", servertest.SampleNumber)
	c.Fields, c.Amended = w.FormOf(servertest.SampleNumber), &procedure.Amended{Title: "入户摸底"}
	returned := procedure.Transfer{Task: payingTask, Day: calendar.DateOf(w.Now), IsReturn: true}
	w.RecordCommand(c, procedure.CaseCorrected, procedure.Corrected{
		CorrectedFields: procedure.CorrectedFields{Transfer: &returned},
	})
}

// proposeCorrection leaves a correction by the applicant waiting for its confirmation.
func proposeCorrection(w *servertest.World) {
	by := procedure.Actor{User: "clerk", Name: "孙一", Unit: "XW-TJ", Role: procedure.DepartmentClerk}
	w.AppendEvents("XW-ZR-2026-014",
		procedure.NewEvent(procedure.CorrectionProposed, w.Now, by, "", procedure.Proposal{}))
}
