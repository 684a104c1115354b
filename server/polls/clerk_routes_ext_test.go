package polls_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access/policy"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/servertest"
)

// clerkCall is a request of a clerk after the count, and the status that she gets. A 409 shows that she has the right,
// and that the time for it is over.
type clerkCall struct {
	body   string
	status int
}

func (c clerkCall) send(by *servertest.Client, method, path string) *httptest.ResponseRecorder {
	switch c.body {
	case "":
		return by.Do(method, path, nil)
	case rollUpload:
		fields := map[string]string{}
		if !strings.HasSuffix(path, "/check") {
			fields["accept"] = "true"
		}
		return by.Roll(path, "清册.csv", []byte(c.body), fields)
	}
	return by.Do(method, path, c.body)
}

// clerkCalls has a call for each route of votes that needs a session, by the id of its operation.
func clerkCalls() map[string]clerkCall {
	const sheet = `{"voter":"0009","choice":"yes"}`
	const totals = `{"counting":"owner","all":{"heads":1,"area":1},"yes":{"heads":1,"area":1},` +
		`"no":{"heads":0,"area":0},"abstain":{"heads":0,"area":0},"signed":{"heads":0,"area":0}}`
	return map[string]clerkCall{
		"polls":            {"", 200},
		"pollsXLSX":        {"", 200},
		"rollTemplate":     {"", 200},
		"pollDuties":       {"", 200},
		"poll":             {"", 200},
		"roll":             {"", 200},
		"rollLines":        {"", 200},
		"checkRoll":        {rollUpload, 200},
		"importRoll":       {rollUpload, 409},
		"objections":       {"", 200},
		"object":           {`{"about":"result","who":"示例-业主甲","text":"请复核"}`, 200},
		"answerObjection":  {`{"answer":"无误","upheld":false}`, 403},
		"voters":           {"", 200},
		"voterBallots":     {"", 200},
		"letters":          {`{}`, 409},
		"reissueLetter":    {`{"voter":"0009"}`, 409},
		"printSheets":      {"", 409},
		"sheets":           {"", 200},
		"enterSheet":       {sheet, 409},
		"setSheetAside":    {`{"voter":"0009","ground":"unsigned"}`, 409},
		"statePaper":       {`{"ballots":1}`, 409},
		"door":             {"", 200},
		"doorHomes":        {"", 409},
		"nameCanvassers":   {`{"users":[]}`, 409},
		"nameEnterers":     {`{"users":[]}`, 409},
		"paperEntry":       {"", 200},
		"chooseVotingDays": {`{"first":"2026-12-01","last":"2026-12-08"}`, 409},
		"castAtDoor":       {sheet, 409},
		"markSigned":       {`{"voter":"0009"}`, 409},
		"certified":        {`{"platform":"平台","document":"1","file":"t1","totals":` + totals + `}`, 409},
		"withholdAreas":    {"", 409},
		"reminders":        {`{}`, 409},
		"textReminder":     {"", 200},
		"sendTextReminder": {"", 409},
		"earlierRolls":     {"", 200},
		"takeRoll":         {`{"earlier":"XW-BJ-2026-900"}`, 404}, // she needs the right to that vote's roll too

		"spotCheck":      {"", 403},
		"recordCall":     {`{"voter":"0001","answer":"voted"}`, 403},
		"exportFullPoll": {"", 403},
		"choicesXLSX":    {"", 403},
		"resumePoll":     {`{"reason":"已核实"}`, 403},
	}
}

const rollUpload = "编号,楼栋,建筑面积（平方米）,面积来源,业主姓名,证件号码\n1-1-101,1,80.00,登记簿,示例-业主甲,990101********0015\n"

// TestAClerkReadsNoCountedChoice calls every route as a clerk after the count. A new route fails it until somebody has
// decided what she may get from it.
func TestAClerkReadsNoCountedChoice(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.VoteWorld(t))
	director, clerk := w.As("director"), w.As(worker)
	const aside = `{"voter":"0003","ground":"unsigned","reason":"勾选反对但未签名"}`
	servertest.Expect(t, 200, director.Do(http.MethodPost, pollPath+"/sheets/aside", aside))
	enterAtDoor(w, "street", "0003")
	servertest.Expect(t, 200, w.As("street").Do(http.MethodPost, pollPath+"/door", `{"voter":"0003","choice":"no"}`))
	for _, no := range []string{"0004", "0005", "0006", "0007", "0008", "0010", "0011"} {
		w.Votes(no, ballot.Yes)
	}
	w.Counted()

	objection := servertest.ReadOK[ballot.Objection](t,
		director.Do(http.MethodPost, pollPath+"/objections", `{"about":"result","who":"示例-业主丙","text":"请核对"}`))
	servertest.Expect(t, 204, director.Do(http.MethodPost, pollPath+"/objections/"+objection.ID+"/answer",
		`{"answer":"原票勾选反对","upheld":false}`))

	secret := regexp.MustCompile(`"choice":"\w|"tracker":"\w|"leaf":"\w|"p1"|勾选反对`)
	for _, path := range []string{"/voters", "/voters/0003/ballots", "/sheets", "/objections"} {
		require.Regexp(t, secret, director.Do(http.MethodGet, pollPath+path, nil).Body.String(), path)
	}

	fill := strings.NewReplacer("{number}", servertest.PollNumber, "{no}", "0003", "{id}", objection.ID,
		"roll-template", "roll-template?counting=owner")
	calls := clerkCalls()
	for _, route := range w.API.Module().Routes {
		if route.Policy.Who == policy.Public {
			continue
		}
		call, isKnown := calls[route.ID]
		require.True(t, isKnown, "decide what a clerk gets from %s, and add it to clerkCalls", route.ID)

		got := call.send(clerk, route.Method, fill.Replace(route.Path))
		assert.Equal(t, call.status, got.Code, "%s: %s", route.ID, got.Body)
		assert.NotRegexp(t, secret, got.Body.String(), route.ID)
	}

	require.Positive(t, board(w, "director").Cells[0].No.Heads)
	require.Zero(t, board(w, worker).Cells[0].No)
	require.NotNil(t, board(w, worker).Poll.Result, "the result is public")
	servertest.Expect(t, 200, w.As("witness").Do(http.MethodGet, "/attachments/p1", nil))
	require.Contains(t, []int{403, 404}, clerk.Do(http.MethodGet, "/attachments/p1", nil).Code)
}
