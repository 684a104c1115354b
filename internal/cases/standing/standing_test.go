package standing

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
)

func TestTheTaskThatIsDueFirstIsNamedFirst(t *testing.T) {
	t.Parallel()
	inOrder := []wording.Pending{
		{Due: new(noonOf(20))},
		{Due: new(noonOf(21))},
		{Expected: casestest.InOctober(16)},
		{Expected: casestest.InOctober(17)},
	}
	for i, a := range inOrder {
		for j, b := range inOrder {
			assert.Equal(t, cmp.Compare(i, j), CompareByDue(a, b), "tasks %d and %d", i, j)
		}
	}
}

func TestWhichWaitsAreToldAsAPlannedStart(t *testing.T) {
	t.Parallel()
	kind := procedure.Procedure{}
	kind.Beginnings = map[string]string{"voting": "开始投票"}
	day, closed := new(casestest.InOctober(20).Start()), new(noonOf(13))
	for _, test := range []struct {
		name  string
		waits []record.Wait
		want  string
	}{
		{"no wait", nil, ""},
		{"a named beginning", []record.Wait{{What: "voting", Until: day}}, "当前等待至 10月20日（周二） 开始投票。"},
		{"one that has ended", []record.Wait{{What: "voting", Until: day, Closed: closed}}, ""},
		{"one without a day", []record.Wait{{What: "voting", Outside: true}}, ""},
		{"another wait comes first", []record.Wait{{What: "display", Until: day}, {What: "voting", Until: day}}, ""},
		{"work without an end", []record.Wait{{What: "execution", Outside: true}}, "长期执行，无结束日期。"},
		{"work with an end", []record.Wait{{What: "execution", Outside: true, Until: day}}, ""},
		{"work that somebody must end", []record.Wait{{What: "execution"}}, ""},
	} {
		said, isNamed := DescribePlannedStart(kind, test.waits, noonOf(15))

		assert.Equal(t, test.want, said.Text, test.name)
		assert.Equal(t, test.want != "", isNamed, test.name)
	}
}

func TestTheSentenceSaysOnceWhatHoldsDuringAnOpenWait(t *testing.T) {
	t.Parallel()
	var p procedure.Procedure
	p.Meanwhile = map[string]string{"held": "暂停履行。", "display": "可以签订。"}
	waits := make([]record.Wait, 4)
	for i, what := range []string{"display", "held", "held", "other"} {
		waits[i].What = what
	}
	waits[0].Closed = new(time.Time{})

	said := WithWaitNotes(wording.Sentence{Text: "当前等待。"}, p, waits)
	require.Equal(t, "当前等待。暂停履行。", said.Text)
	require.Equal(t, []wording.Phrase{{Text: "暂停履行。"}}, said.Parts)
}

// noonOf returns noon of a day of October 2026.
func noonOf(day int) time.Time { return casestest.InOctober(day).Start().Add(12 * time.Hour) }
