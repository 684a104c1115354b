package election

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func TestNotices_NameOnlyTheOfficesWithSeats(t *testing.T) {
	t.Parallel()
	f := Facts{Name: "槐荫社区", Mode: rules.AllVoters, Partial: true, Members: 1, Reworded: true}
	require.Contains(t, f.Notice(NoticeDay).Text, "补选委员 1 人，任期")

	f.Reworded = false
	require.Contains(t, f.Notice(NoticeDay).Text, "补选主任 0 人、副主任 0 人、委员 1 人", "recorded facts keep their words")
}

func TestResultText_CallsOnlyAValidBallotValid(t *testing.T) {
	t.Parallel()
	f := Facts{Name: "槐荫社区", Partial: true, Reworded: true}
	count := procedure.Counted{
		Ballot:   2,
		State:    rules.ElectionValid,
		Voters:   200,
		Issued:   160,
		Returned: 158,
		Seats:    1,
		Filled:   1,
	}
	require.Equal(t, "槐荫社区居民委员会补选第 2 次投票的结果公布如下。名单共 200 人，发出选票 160 张，收回 158 张，选举有效。应选 1 人，当选 1 人。",
		f.resultText(count))

	count.State = rules.ElectionTooFew
	require.NotContains(t, f.resultText(count), "有效")
}

func TestResultNotice_IsRedraftedFromItsCountNotFromItsWords(t *testing.T) {
	t.Parallel()
	f := Facts{Name: "槐荫社区", Term: 7, Reworded: true}
	count := procedure.Counted{
		Ballot:   1,
		State:    rules.ElectionValid,
		Voters:   90,
		Issued:   80,
		Returned: 79,
		Seats:    5,
		Filled:   5,
	}
	published := f.NoticeAfterCount(NoticeResult, count)
	f.Term = 8
	want := "槐荫社区第 8 届居民委员会选举的结果公布如下。名单共 90 人，发出选票 80 张，收回 79 张，选举有效。应选 5 人，当选 5 人。"

	reworded := published
	reworded.Text = "别的措辞"
	require.Equal(t, want, f.redraftNotice(reworded).Text)

	published.Facts = nil
	require.Equal(t, want, f.redraftNotice(published).Text, "an earlier release recorded no count")
}

func TestNotices_OfABallotForOpenSeatsSaySo(t *testing.T) {
	t.Parallel()
	f := newCase(t).listed().elect(shortOfAMember).facts(Arrange, votingAgain(t, "2026-11-28"))
	notice := f.Notice(NoticeAgain)
	require.Equal(t, "另行选举公告", notice.Subject)
	require.Contains(t, notice.Text, "另行选举定于2026年11月28日")

	f.FillsOpenSeats = false
	require.Equal(t, "再次投票公告", f.Notice(NoticeAgain).Subject, "recorded facts keep their words")
	require.Equal(t, notice, f.redraftNotice(notice))
}
