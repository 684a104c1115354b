package elections_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	electionapi "gongzhi/server/elections"
	"gongzhi/server/rest"
	"gongzhi/server/servertest"
)

// hang appends events to the election, with the names that the recorder adds.
func hang(v *servertest.World, t *testing.T, payloads ...any) {
	t.Helper()
	for _, payload := range payloads {
		kind := procedure.NoticePosted
		if _, task := payload.(procedure.Opened); task {
			kind = procedure.TaskOpened
		}
		v.Record(electionstest.ElectionNumber, kind, payload)
	}
}

func posted(id, what, title, no string, local bool, body ...blocks.Body) procedure.Posted {
	return procedure.Posted{
		Notice:  electionstest.ElectionNumber + "." + id,
		What:    what,
		Title:   title,
		Series:  "槐荫社区第 7 届居民委员会换届选举公告",
		No:      no,
		Subject: title,
		Signed:  "槐荫社区居民选举委员会",
		From:    servertest.Monday,
		Local:   local,
	}.WithBody(body...)
}

// asFormer removes the blocks of the stored notices, as earlier releases stored them.
func asFormer(v *servertest.World) {
	v.Exec("UPDATE notices SET body = json_remove(body, '$.body')")
}

// A resident reads the notices of an election without an account: the newest first, and of residents who hold no office
// only the surname.
func TestResidentsReadTheNoticesOfAnElection(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	page := v.Get("/gs/" + electionstest.ElectionNumber)
	require.Equal(t, http.StatusOK, page.Code)
	require.Contains(t, page.Body.String(), "暂无公告")

	hang(
		v,
		t,
		posted("n3", "final", "正式候选人公告", "9", false, blocks.Pair("主任（应选 1 人）", "王小明、李大力"),
			blocks.Pair("委员（应选 4 人）", "<b>赵</b>、钱一")),
		posted("n4", "proxies", "委托投票名单公告", "13", true, blocks.Text("名单如下："), blocks.Pair("委托人", "受托人"),
			blocks.Pair("孙老太", "周小妹")),
	)
	text := v.Get("/gs/" + electionstest.ElectionNumber).Body.String()
	require.Less(t, strings.Index(text, "委托投票名单公告"), strings.Index(text, "正式候选人公告"))
	require.Contains(t, text, "王小明、李大力")
	require.Contains(t, text, "&lt;b&gt;赵&lt;/b&gt;")
	require.NotContains(t, text, "<script")
	require.NotContains(t, text, "孙老太")
	require.NotContains(t, text, "周小妹")
	require.Contains(t, text, "<th scope=\"row\">孙*</th><td>周*</td>")
	require.Equal(t, http.StatusNotFound, v.Get("/gs/"+electionstest.ElectionNumber+"9").Code)
	require.Equal(t, http.StatusNotFound, v.Get("/gs/XW-ZR-2026-014").Code, "other cases have no public page")

	n := servertest.Read[cases.NoticeView](t,
		v.As("street").Do(http.MethodGet, "/notices/"+electionstest.ElectionNumber+".n4", nil))
	require.True(t, strings.HasSuffix(n.PublicLink, "/gs/"+electionstest.ElectionNumber), n.PublicLink)
	require.Equal(t, "孙老太", n.Body[1].Rows[1].Head, "the notice board has whole names")

	asFormer(v)
	require.Equal(t, text, v.Get("/gs/"+electionstest.ElectionNumber).Body.String())
}

// On the page of an election stands first when and where people vote, until they have.
func TestResidentsSeeWhereToVote(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	place := election.Places("8:00 至 18:00", []election.Station{{Name: "第一投票站", Place: "居委会"}})
	hang(v, t, posted("n3", "place", "投票时间和地点公告", "10", false, blocks.Text("投票日为2026年11月22日。请到下列地点投票："), place))
	text := v.Get("/gs/" + electionstest.ElectionNumber).Body.String()
	require.Contains(t, text, "投票日<br>2026年11月22日（周日）")
	require.Less(t, strings.Index(text, "8:00"), strings.Index(text, "第 10 号"))
	asFormer(v)
	require.Regexp(t, "(?s)投票日<br>.*8:00.*第 10 号", v.Get("/gs/"+electionstest.ElectionNumber).Body.String())

	v.Later(62*24*time.Hour - 3*time.Hour) // seven in the morning
	v.Record(electionstest.ElectionNumber, procedure.StageEntered, procedure.Entered{Stage: election.Count.Name})
	require.Contains(t, v.Get("/gs/"+electionstest.ElectionNumber).Body.String(), "今天是投票日<br>2026年11月22日（周日）")
	for _, login := range []string{"street", "witness"} {
		servertest.Read[electionapi.CountSheetView](t, v.As(login).Do(http.MethodPost,
			"/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets", electionstest.CountSheet(75)))
	}
	acts, opening := electionstest.Tallying(v, t)
	_, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	require.NotContains(t, v.Get("/gs/"+electionstest.ElectionNumber).Body.String(), "今天是投票日")
}

func TestNoticeIsAFileOfWord(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	hang(v, t, posted("n3", "final", "正式候选人公告", "9", false, blocks.Text("名单如下："), blocks.Names([]string{"甲", "乙"})))
	r := v.As("street").Do(http.MethodGet, "/notices/"+electionstest.ElectionNumber+".n3/docx", nil)
	require.Equal(t, http.StatusOK, r.Code)
	require.Equal(t, rest.DOCX, r.Header().Get("Content-Type"))
	require.Contains(t, r.Header().Get("Content-Disposition"), ".docx")
	text := documenttest.TextOf(t, r.Body.Bytes())
	require.Contains(t, text, "第9号")
	require.Contains(t, text, "槐荫社区居民选举委员会")
}

// place is what the judge of an election reads of this district.
type place struct{ elections.Reads }

func (place) Calendar(context.Context, string) (*calendar.Calendar, error) {
	return calendar.Official(), nil
}

func (place) UnitNames(context.Context, ...string) ([]string, error) {
	return []string{"槐荫社区", "梧桐里街道"}, nil
}

func (place) NoticeNumbers() map[string]string { return nil }

func (place) Events(context.Context, string, int64, int) ([]procedure.Event, error) { return nil, nil }

func (place) Filed(context.Context, string) (*procedure.Filed, error) { return nil, nil }

func (place) VotersOn(context.Context, string) (int64, error) { return 0, nil }

// Whoever is about to publish sees the notices as they will hang, with what he is filling in.
func TestNoticesAreShownBeforeTheyArePublished(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	v.App.Cases.Intakes[election.Kind] = election.Intake(place{})
	task := electionstest.ElectionNumber + ".t3"

	hang(v, t, procedure.Opened{
		Task:   task,
		Stage:  election.Audit.Name,
		Title:  election.Audit.Title,
		Round:  1,
		Holder: procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道", Role: procedure.StreetOffice},
	})

	shown := servertest.Read[[]cases.NoticePreview](t,
		v.As("street").Do(http.MethodPost, "/tasks/"+task+"/notices", `{"answer":"publish","opinion":"没有发现问题。"}`))
	require.Len(t, shown, 1)
	require.Equal(t, "离任审计结果公告", shown[0].Title)
	require.Equal(t, "没有发现问题。", shown[0].Body[1].Text)
	require.Equal(t, "梧桐里街道换届选举工作指导小组", shown[0].Signed)

	set := servertest.Read[[]electionapi.SeriesNotice](t,
		v.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber+"/notices", nil))
	require.Equal(t, "audit", set[1].What)
	require.NotEmpty(t, set[1].Day)
	require.Empty(t, set[1].Notice)
}

// The set names who has signed a notice, or who will.
func TestTheSetOfNoticesFollowsARenaming(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	v.App.Cases.Intakes[election.Kind] = election.Intake(place{})
	ctx := record.WithAuditActor(t.Context(), record.AuditActor{At: servertest.Monday.AddDate(0, 0, 1)})
	require.NoError(t, v.Store.ChangeUnit(ctx, "XW-01", record.UnitChange{Name: new("城西街道")}))
	set := servertest.Read[[]electionapi.SeriesNotice](t,
		v.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber+"/notices", nil))
	require.Equal(t, "城西街道换届选举工作指导小组", set[1].By)
}

// After a move the new street decides on the election day. The old one is not offered it, and is told who does.
func TestTheElectionDayOfAMovedCommunity(t *testing.T) {
	t.Parallel()
	v := electionstest.Electing(t)
	hang(v, t, procedure.Opened{
		Task:   electionstest.ElectionNumber + ".t3",
		Stage:  election.Audit.Name,
		Title:  election.Audit.Title,
		Round:  1,
		Holder: procedure.Holder{Unit: "XW-01", UnitName: "梧桐里街道", Role: procedure.StreetOffice},
	})
	moveDay := func(login string) cases.ActionView {
		actions := servertest.Read[cases.CaseDetail](t,
			v.As(login).Do(http.MethodGet, "/cases/"+electionstest.ElectionNumber, nil)).Actions
		return actions[slices.IndexFunc(actions, func(a cases.ActionView) bool {
			return a.Stage == election.MoveDay.Name
		})]
	}
	require.NoError(t, v.Store.AddUnit(t.Context(), record.Unit{
		Code:     "XW-09",
		Name:     "南湖街道",
		Level:    procedure.Street,
		Parent:   "XW",
		Path:     "/YT/XW/XW-09/",
		District: "XW",
	}))
	v.Hires("south", "示例-南一", "XW-09", procedure.StreetOffice)
	require.True(t, moveDay("street").Allowed)

	_, err := v.Store.Reorganise(t.Context(), record.Reorganisation{Unit: "0101", To: "XW-09"})
	require.NoError(t, err)
	v.App.Access.InvalidateCache()
	require.Contains(t, moveDay("street").WhyNot, "南湖街道")
	require.True(t, moveDay("south").Allowed)
}
