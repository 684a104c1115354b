package polls_test

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestPaperIsReadByTwo: the second person neither sees the first reading nor is told it, the same person is refused,
// and what two people read alike is accepted.
func TestPaperIsReadByTwo(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	n := "/polls/" + servertest.PollNumber + "/sheets"
	director, street := w.As("director"), w.As("street")
	first := servertest.Read[polls.SheetResult](t, director.Do(http.MethodPost, n, `{"voter":"0005","choice":"yes"}`))
	require.Equal(t, ballot.PaperOnce, first.Sheet.State)
	require.Equal(t, ballot.Yes, first.Sheet.First.Choice, "one's own reading")
	require.Nil(t, first.Receipt)
	servertest.RefusedWith(t, director.Do(http.MethodPost, n, `{"voter":"0005","choice":"yes"}`), 409, ballot.CodeSheet)

	list := servertest.Read[record.Page[ballot.PaperBallot]](t, street.Do(http.MethodGet, n, nil))
	require.Empty(t, list.Items[0].First.Choice, "the second reader must not know")
	require.Equal(t, "director", list.Items[0].First.By)
	require.Equal(t, ballot.Yes,
		servertest.Read[record.Page[ballot.PaperBallot]](t, director.Do(http.MethodGet, n, nil)).Items[0].First.Choice)

	r := street.Do(http.MethodPost, n, `{"voter":"0005","choice":"no"}`)
	different := servertest.Read[polls.SheetResult](t, r)
	require.Equal(t, ballot.PaperDifferent, different.Sheet.State)
	require.Empty(t, different.Sheet.First.Choice, "the answer does not tell either")
	require.Zero(t, voter(w, "0005").N)

	require.Equal(t, 200, director.Do(http.MethodPost, n, `{"voter":"0008","choice":"abstain"}`).Code)
	both := servertest.Read[polls.SheetResult](t,
		street.Do(http.MethodPost, n, `{"voter":"0008","choice":"abstain"}`))
	require.Equal(t, ballot.PaperCounted, both.Sheet.State)
	require.Equal(t, ballot.Abstain, both.Sheet.First.Choice)
	require.NotEmpty(t, both.Receipt.Tracker)
	require.Equal(t, ballot.Abstain, voter(w, "0008").Choice)

	// The same request again enters nothing anew.
	key := servertest.NewKey()
	one := street.Keyed(key, http.MethodPost, n, `{"voter":"0009","choice":"no"}`)
	require.Equal(t, 200, one.Code)
	require.Equal(t, one.Body.String(),
		street.Keyed(key, http.MethodPost, n, `{"voter":"0009","choice":"no"}`).Body.String())
	servertest.RefusedWith(t, street.Keyed(key, http.MethodPost, n, `{"voter":"0009","choice":"yes"}`), 409,
		"idempotency.conflict")
	servertest.RefusedWith(t, street.Do(http.MethodPost, n, `{"voter":"0010","choice":"no","files":["p1"]}`), 422,
		"attachment.unknown")
	servertest.RefusedWith(t, street.Do(http.MethodPost, n, `{"voter":"0010","choice":"no","signed":"p1"}`), 422,
		"attachment.unknown")
}

// TestAtTheDoor: a photo and a witness, who confirms with his own account before the ballot counts.
func TestAtTheDoor(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	n := "/polls/" + servertest.PollNumber + "/door"
	c := w.As("director")
	servertest.RefusedWith(t,
		c.Do(http.MethodPost, n, `{"voter":"0006","choice":"no","files":["t1"],"witness":"示例-周六"}`), 422, "poll.photo")
	servertest.RefusedWith(t, c.Do(http.MethodPost, n, `{"voter":"0006","choice":"no","files":[],"witness":"示例-周六"}`),
		422, "poll.photo")
	servertest.RefusedWith(t,
		c.Do(http.MethodPost, n, `{"voter":"0006","choice":"no","files":["p1"],"witness":"示例-郑八"}`),
		422,
		"poll.witness",
	)
	servertest.RefusedWith(t,
		c.Do(http.MethodPost, n, `{"voter":"0006","choice":"no","files":["p1"],"witness":"示例-没有这个人"}`),
		422,
		"poll.witness",
	)
	require.Empty(t, servertest.Read[record.Page[ballot.PaperBallot]](t,
		c.Do(http.MethodGet, "/polls/"+servertest.PollNumber+"/sheets", nil)).Items)
	key := servertest.NewKey()
	body := `{"voter":"0006","choice":"no","files":["p1"],"witness":"示例-周六"}`
	first := servertest.Read[polls.DoorResult](t, c.Keyed(key, http.MethodPost, n, body))
	require.Equal(t, first, servertest.Read[polls.DoorResult](t, c.Keyed(key, http.MethodPost, n, body)))
	require.Empty(t, first.Tracker, "no receipt for what does not count yet")
	require.Equal(t, ballot.PaperOnce, first.Sheet.State)
	require.Zero(t, voter(w, "0006").N)

	confirmed := servertest.Read[polls.DoorResult](t,
		w.As("street").Do(http.MethodPost, n, `{"voter":"0006","choice":"no"}`))
	require.NotEmpty(t, confirmed.Tracker)
	require.Equal(t, ballot.PaperCounted, confirmed.Sheet.State)
	require.Equal(t, ballot.Door, voter(w, "0006").Channel)
}

// TestCertifiedByTwo: a result from outside counts after a second person has entered the same.
func TestCertifiedByTwo(t *testing.T) {
	t.Parallel()
	w := pollstest.Elsewhere(t)
	w.Uploads("p2", "application/pdf", "street")
	n := "/polls/" + servertest.PollNumber + "/certified"
	theirs := strings.Replace(servertest.Certificate, `"p1"`, `"p2"`, 1)
	director, street := w.As("director"), w.As("street")

	servertest.RefusedWith(t,
		director.Do(http.MethodPost, n,
			strings.Replace(servertest.Certificate, `"counting":"owner"`, `"counting":"household"`, 1)),
		422,
		"poll.counting",
	)

	servertest.RefusedWith(t, director.Do(http.MethodPost, n, theirs), 422, "attachment.unknown")
	require.Empty(t,
		servertest.Read[ballot.Certified](t, director.Do(http.MethodPost, n, servertest.Certificate)).Second)
	require.Empty(t,
		servertest.Read[ballot.Certified](t, director.Do(http.MethodPost, n, servertest.Certificate)).Second,
		"not by the same person",
	)
	require.Len(t, w.DutiesOf("street"), 1)
	require.Empty(t, w.DutiesOf("director"))

	servertest.RefusedWith(t, street.Do(http.MethodPost, n, strings.Replace(theirs, `"heads":9`, `"heads":8`, 1)), 409,
		ballot.CodeResult)
	require.NotZero(t, board(w, "director").Poll.Imported.Totals.Yes)
	require.Zero(t, board(w, "street").Poll.Imported.Totals.Yes,
		"the second person reads the certificate, not the first entry")

	c := servertest.Read[ballot.Certified](t, street.Do(http.MethodPost, n, theirs))
	require.Equal(t, []string{"director", "street", "p1"}, []string{c.By, c.Second, c.File})
	require.Empty(t, w.DutiesOf("street"))
}

// TestCertifiedFitsTheRoll: the whole is that of the frozen roll, whatever the certificate says; nobody takes part who
// is not on it. The second person need not upload the certificate that the first has uploaded.
func TestCertifiedFitsTheRoll(t *testing.T) {
	t.Parallel()
	w := pollstest.Elsewhere(t)
	n := "/polls/" + servertest.PollNumber + "/certified"
	director := w.As("director")
	own := strings.Replace(servertest.Certificate, `"all":{"heads":12,"area":96000}`,
		`"all":{"heads":9,"area":72000}`, 1)
	require.NotEqual(t, servertest.Certificate, own)

	servertest.RefusedWith(t,
		director.Do(http.MethodPost, n, strings.Replace(own, `"yes":{"heads":9`, `"yes":{"heads":13`, 1)),
		422,
		rules.CodeConsentImpossible,
	)

	servertest.RefusedWith(t, director.Do(http.MethodPost, n, strings.Replace(servertest.Certificate, "市业主", "别的", 1)),
		422, ballot.CodeResult)
	require.Equal(t, rules.Weight{Heads: 12, Area: 96_000},
		servertest.Read[ballot.Certified](t, director.Do(http.MethodPost, n, own)).Totals.All)
	require.Equal(t,
		200,
		director.Do(http.MethodPost, n, strings.Replace(servertest.Certificate, "市业主电子", "市业主 电子", 1)).Code,
		"a space makes no other platform",
	)
	require.Equal(t, "street",
		servertest.Read[ballot.Certified](t, w.As("street").Do(http.MethodPost, n, servertest.Certificate)).Second)
}

// TestLetters: each voter's code, which opens the vote; a program with another secret prints none.
func TestLetters(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	n := "/polls/" + servertest.PollNumber + "/letters"
	c := w.As("director")
	l := servertest.Read[polls.Letters](t, c.Do(http.MethodPost, n, `{"silent":true,"limit":4}`))
	require.Len(t, l.Items, 4)
	require.Equal(t, "0003", l.Items[0].No, "two have voted")
	require.Equal(t, "0006", l.Next)
	require.Equal(t, "https://vote.example/v#"+l.Items[0].Code, l.Items[0].Link)
	require.Equal(t, voter(w, "0003").Masked, open(c, l.Items[0].Code).Voter.Masked)
	require.Equal(t,
		"0007",
		servertest.Read[polls.Letters](t,
			c.Do(http.MethodPost, n, `{"silent":true,"limit":4,"after":"`+l.Next+`"}`)).Items[0].No,
	)
	// no other site can make a browser ask for codes
	servertest.RefusedWith(t, c.Do(http.MethodGet, n, nil), 405, "route.method")

	w.API.Secret = ballot.Secret{9}
	servertest.RefusedWith(t, c.Do(http.MethodPost, n, `{}`), 500, "server.fault")
	w.API.Secret = pollstest.Secret()
	w.Ends()
	servertest.RefusedWith(t, c.Do(http.MethodPost, n, `{}`), 409, ballot.CodeRoll)
}

func TestReminders(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	n := "/polls/" + servertest.PollNumber + "/reminders"
	c := w.As("director")
	r := servertest.Read[polls.Reminder](t, c.Do(http.MethodPost, n, `{"building":"1"}`))
	require.Equal(t, int64(10), r.Silent)
	require.Equal(t, rules.Weight{Heads: 10, Area: 80_000}, r.Weight)
	require.Equal(t, "/polls/"+servertest.PollNumber+"/letters?alone=1&building=1&silent=true", r.Letters)
	servertest.RefusedWith(t, c.Do(http.MethodPost, n, `{"building":"9"}`), 422, "poll.building")
	w.Ends()
	servertest.RefusedWith(t, c.Do(http.MethodPost, n, `{}`), 409, ballot.CodeNotOpen)
}

// TestRollImport: nothing is stored before the report was accepted, nor with bad lines unless they are left out on
// purpose, nor once the roll is frozen.
func TestRollImport(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	n := "/polls/" + servertest.PollNumber + "/roll"
	c := w.As("director")
	require.Equal(t,
		"导入",
		servertest.Read[ballot.RollVersion](t,
			c.Roll(n, "清册.csv", []byte(servertest.RollFile), map[string]string{"accept": "true"})).Why,
	)

	content := []byte(servertest.RollFile + "1-1-103,1,住宅,八十,登记簿,示例-业主丙,990101********0031\n")
	report := servertest.Read[polls.RollReport](t, c.Roll(n+"/check", "清册.csv", content, nil))
	require.Equal(t, []int{3, 2, 1, 2}, []int{report.Rows, report.Good, report.BadRows, report.Voters})
	require.Equal(t, "建筑面积（平方米）", report.Bad[0].Column)
	require.Equal(t, "八十", report.Bad[0].Value)
	require.Equal(t, rules.Weight{Heads: 2, Area: 16_000}, report.Total)
	correct := func(more ...string) map[string]string {
		fields := map[string]string{"accept": "true", "why": "更正"}
		for i := 0; i < len(more); i += 2 {
			fields[more[i]] = more[i+1]
		}
		return fields
	}
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", content, map[string]string{"why": "更正"}), 422, "roll.accept")
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", content, map[string]string{"accept": "true"}), 422, "roll.why")
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", content, correct()), 422, "roll.bad_lines")
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", content, correct("why", "更\a正", "skip_bad", "true")), 400,
		"input.control")
	servertest.RefusedWith(t, c.Roll(n, "清册.pdf", content, correct()), 422, "file.type")
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", nil, correct()), 422, "file.empty")
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", bytes.Repeat([]byte("a"), 10<<20+1), correct()), 413,
		"file.too_large")
	versions, err := w.Polls.RollVersions(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.Len(t, versions, 1)

	more := []byte(servertest.RollFile + "1-1-104,1,住宅,80.00,登记簿,示例-业主丁,990101********0044\n" +
		"1-1-103,1,住宅,八十,登记簿,示例-业主丙,990101********0031\n")
	v := servertest.Read[ballot.RollVersion](t, c.Roll(n, "清册.csv", more, correct("skip_bad", "true")))
	require.Equal(t, 2, v.Version)
	require.Equal(t, 3, v.Voters)
	require.Equal(t, "更正", v.Why)
	require.Equal(t, "示例-郑八", v.By)
	w.Freeze()
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", []byte(servertest.RollFile), correct()), 409, ballot.CodeRoll)
}

// TestRollQuestions: nothing is imported while a question is open, nor for an answer that the question does not allow.
// What was answered is remembered for the next file with these headings.
func TestRollQuestions(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	n := "/polls/" + servertest.PollNumber + "/roll"
	c := w.As("director")
	content := []byte("住宅和车位\n编号,楼栋,建筑面积（平方米）,面积来源,业主姓名,证件号码\n1-1-101,1,80.00,登记簿,示例-业主甲,990101********0015\n")
	check := func(fields map[string]string) polls.RollReport {
		return servertest.Read[polls.RollReport](t, c.Roll(n+"/check", "清册.csv", content, fields))
	}
	report := check(nil)
	require.Len(t, report.Questions, 1)
	q := report.Questions[0]
	require.Equal(t, "用途", q.Column)
	require.Empty(t, q.Answer)

	fields := map[string]string{"accept": "true"}
	servertest.RefusedWith(t, c.Roll(n, "清册.csv", content, fields), 422, "roll.questions")
	for answer, code := range map[string]string{`"别墅"`: "roll.questions", `1`: "input.type"} {
		fields["answers"] = fmt.Sprintf(`{"%s":%s}`, q.ID, answer)
		servertest.RefusedWithin(t, c.Roll(n, "清册.csv", content, fields),
			map[string]int{"roll.questions": 422, "input.type": 400}[code], code)
	}
	home := q.Choices[0]
	require.Contains(t, home.Label, "住宅")
	fields["answers"] = fmt.Sprintf(`{"%s":"%s"}`, q.ID, home.Value)
	require.Equal(t, home.Value, check(map[string]string{"answers": fields["answers"]}).Questions[0].Answer)
	require.Empty(t, check(nil).Questions[0].Answer, "nothing is remembered before the import")
	require.Equal(t, 1, servertest.Read[ballot.RollVersion](t, c.Roll(n, "清册.csv", content, fields)).Version)
	require.Equal(t, home.Value, check(nil).Questions[0].Answer, "the next file with these headings")
}

func TestRollOfAnotherCommunityIsAskedAbout(t *testing.T) {
	t.Parallel()
	w := pollstest.NewVoting(t)
	w.Prepare()
	content := []byte("社区,编号,楼栋,建筑面积,业主姓名\n别处社区,1-1-101,1,80.00,示例-业主甲\n")
	sent := w.As("director").Roll("/polls/"+servertest.PollNumber+"/roll", "清册.csv", content,
		map[string]string{"accept": "true"})
	servertest.RefusedWith(t, sent, 422, "roll.questions")
}

// TestObjectionsNameNobodyToOthers: who objects is a person on the roll.
func TestObjectionsNameNobodyToOthers(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	n := "/polls/" + servertest.PollNumber

	o := servertest.Read[ballot.Objection](t,
		w.As("director").Do(http.MethodPost, n+"/objections", `{"about":"roll","who":"示例-业主甲","text":"面积不对"}`))
	require.Equal(t,
		"示例-业主甲",
		servertest.Read[record.Page[ballot.Objection]](t,
			w.As("auditor").Do(http.MethodGet, n+"/objections", nil)).Items[0].Who,
	)
	require.Equal(t, "示例-业主甲",
		servertest.Read[polls.RollView](t, w.As("director").Do(http.MethodGet, n+"/roll", nil)).Objections[0].Who)

	for _, path := range []string{n + "/objections?about=roll", n + "/roll"} {
		r := w.As("operator").Do(http.MethodGet, path, nil)
		require.Contains(t, r.Body.String(), "面积不对")
		require.NotContains(t, r.Body.String(), "业主甲")
	}

	require.Equal(t, 204,
		w.As("director").Do(http.MethodPost, n+"/objections/"+o.ID+"/answer", `{"answer":"已核对","upheld":true}`).Code)
	answered, err := w.Polls.Objections(t.Context(), servertest.PollNumber, "roll")
	require.NoError(t, err)
	require.Equal(t, []string{"已核对", "示例-郑八"}, []string{answered[0].Answer, answered[0].By})
}

// TestPagesOfVoters: a page ends with the mark of the next one; the last has none.
func TestPagesOfVoters(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	c, n := w.As("director"), "/polls/"+servertest.PollNumber
	var seen []string
	for after := ""; ; {
		p := servertest.Read[record.Page[polls.VoterView]](t,
			c.Do(http.MethodGet, n+"/voters?limit=5&after="+after, nil))
		for _, v := range p.Items {
			seen = append(seen, v.No)
		}
		if after = p.Next; after == "" {
			break
		}
	}

	require.Len(t, seen, 12)
	require.Equal(t, "0012", seen[11])
	r := c.Do(http.MethodGet, "/polls/roll-template?counting=household&format=xlsx", nil)
	require.True(t, bytes.HasPrefix(r.Body.Bytes(), []byte("PK")), "a workbook")
	require.Contains(t, r.Header().Get("Content-Disposition"), ".xlsx")
	servertest.RefusedWithin(t, c.Do(http.MethodGet, "/polls/roll-template?counting=cats", nil), 422, "input.choice")
}

func TestUnsettledReadingsAreShownAfterTheCount(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	n := "/polls/" + servertest.PollNumber + "/sheets"
	require.Equal(t, 200, w.As("director").Do(http.MethodPost, n, `{"voter":"0005","choice":"yes"}`).Code)
	seen := func() ballot.Choice {
		return servertest.Read[record.Page[ballot.PaperBallot]](t,
			w.As("auditor").Do(http.MethodGet, n, nil)).Items[0].First.Choice
	}
	aside := `{"voter":"0005","ground":"unconfirmed","reason":"找不到原票"}`
	require.Equal(t, 200, w.As("director").Do(http.MethodPost, n+"/aside", aside).Code)
	require.Empty(t, seen())
	w.Counted()
	require.Equal(t, ballot.Yes, seen())
}

func TestARefusalNamesThePostsThatOrganise(t *testing.T) {
	t.Parallel()
	r := pollstest.Opened(t).As("witness").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`)
	require.Contains(t, servertest.RefusedWith(t, r, 403, "poll.forbidden").Detail, "街道社区办")
}
