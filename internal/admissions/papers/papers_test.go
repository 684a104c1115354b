package papers

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/document/documenttest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestTemplates(t *testing.T) {
	t.Parallel()
	documenttest.Check(t, Source{}.Kinds()...)
}

// printAll returns the text of the first document of each kind that the applicant gets for f, by the kind's title.
func printAll(t *testing.T, f caseFile) map[string]string {
	t.Helper()
	source := Source{
		Read:  func(json.RawMessage, []procedure.Event) (admissions.Record, error) { return f.Record, nil },
		Posts: func(context.Context, string) ([]record.Post, error) { return []record.Post{{Unit: f.Unit}}, nil },
	}

	texts := map[string]string{}
	for _, kind := range source.Kinds() {
		listed, err := kind.List(t.Context(), f.Case)
		require.NoError(t, err)
		if len(listed) > 0 && listed[0].Exists() {
			data, err := listed[0].Data(t.Context())
			require.NoError(t, err)
			texts[kind.Title] = documenttest.Text(t, kind, data)
		}
	}
	return texts
}

func TestAdmittedWorkIsWordedAsItIs(t *testing.T) {
	t.Parallel()
	past := calendar.Date{Year: 2026, Month: 11, Day: 2}
	end := past.AddDays(40).Start()
	for name, c := range map[string]struct {
		change                  func(*caseFile)
		reply, assignment, none []string
	}{
		"paid": {
			change: func(*caseFile) {},
			reply: []string{
				"区统计局：", "同意附条件准入", "准入条件：不得要求社区入户。", "合计19,200.00元", "西桥社区不在准入范围内",
			},
			assignment: []string{"示例社区：", "2026年12月7日至2026年12月25日", "经费为9,600.00元", "经费到位前无须开展"},
			none:       []string{"紧急", "不再", "不予准入", "\n\n"},
		},
		"no conditions": {
			change: func(f *caseFile) { f.Admission.Opinion = "" },
			reply:  []string{"一、同意准入"},
			none:   []string{"准入条件", "附条件"},
		},
		"no money": {
			change:     func(f *caseFile) { f.Work.Fen = 0 },
			reply:      []string{"不安排经费"},
			assignment: []string{"不安排经费"},
			none:       []string{"拨付", "到位", "元", "经费承担"},
		},
		"published after its first day": {
			change:     func(f *caseFile) { f.FirstDay = f.Work.Start.AddDays(2) },
			reply:      []string{"2026年12月7日至2026年12月25日"},
			assignment: []string{"2026年12月9日至2026年12月25日"},
		},
		"admitted after its first day": {
			change: func(f *caseFile) { f.Work.Start, f.FirstDay = past, calendar.DateOf(f.Publication.At) },
			reply:  []string{"工作时间：自公布之日起至2026年12月25日。", "公布后及时将经费拨付到社区。"},
			none:   []string{"11月2日", "工作开始前", "据实拨付"},
		},
		"long-term, and admitted on its first day": {
			change: func(f *caseFile) { f.Work.Start, f.Work.End = calendar.DateOf(f.Admission.At), calendar.Date{} },
			reply:  []string{"工作时间：自公布之日起长期开展。"},
			none:   []string{"工作开始前"},
		},
		"one day": {
			change:     func(f *caseFile) { f.Work.End = f.Work.Start },
			assignment: []string{"工作时间：2026年12月7日当天。"},
		},
		"long-term": {
			change:     func(f *caseFile) { f.Work.End, f.Work.ReportMonths = calendar.Date{}, 1 },
			assignment: []string{"自2026年12月7日起长期开展", "每月报送一次"},
		},
		"emergency": {
			change:     func(f *caseFile) { f.Work.IsEmergency, f.Work.Start = true, past },
			reply:      []string{"补办准入手续", "未准入的社区已开展工作的，据实拨付"},
			assignment: []string{"无须等待经费到位"},
			none:       []string{"工作开始前", "无须开展"},
		},
		"finished emergency": {
			change: func(f *caseFile) {
				f.Work.IsEmergency = true
				f.Work.Start = past
				f.Work.End = past
			},
			assignment: []string{"无须再次开展"},
			none:       []string{"请按紧急通知"},
		},
		"finished early": {
			change: func(f *caseFile) {
				f.End = &admissions.End{At: end, State: procedure.Cancelled, Cause: procedure.FinishedEarly}
			},
			reply: []string{"已于2026年12月12日提前完成"},
			none:  []string{"停止执行"},
		},
		"delisted": {
			change: func(f *caseFile) {
				f.End = &admissions.End{At: end, State: procedure.Terminated, Cause: procedure.Delisted}
			},
			assignment: []string{"已于2026年12月12日移出清单"},
		},
		"revoked": {
			change: func(f *caseFile) {
				f.End = &admissions.End{At: end, State: procedure.Revoked}
			},
			reply:      []string{"已于2026年12月12日撤销准入"},
			assignment: []string{"不再作为开展工作的依据"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := sampleFile()
			c.change(&f)
			texts := printAll(t, f)

			for _, words := range c.reply {
				require.Contains(t, texts["准入批复"], words)
			}
			for _, words := range c.assignment {
				require.Contains(t, texts["任务书"], words)
			}
			for _, words := range c.none {
				require.NotContains(t, texts["准入批复"]+texts["任务书"], words)
			}
		})
	}
}

func TestATurnedDownEmergencyOwesOnlyWhatWasPromisedAndBegun(t *testing.T) {
	t.Parallel()
	f := sampleFile()
	at := f.Refusal.At
	require.Empty(t, f.describeEarlyWork(at))

	f.Work.IsEmergency = true
	require.Equal(t, "社区不再按紧急事项先行开展本项工作。", f.describeEarlyWork(at))
	f.Work.Start = calendar.DateOf(at).AddDays(-3)
	require.Equal(t, "社区先行开展的工作应立即停止。社区已开展工作的经费，请你单位据实拨付。", f.describeEarlyWork(at))
	f.Work.End = f.Work.Start
	require.Equal(t, "社区已开展工作的经费，请你单位据实拨付。", f.describeEarlyWork(at))
	f.Work.Fen = 0
	require.Empty(t, f.describeEarlyWork(at))
}

func TestAMergedCommunitysAssignmentGoesToItsSuccessor(t *testing.T) {
	t.Parallel()
	f := sampleFile()
	f.Units["third"] = record.Unit{Name: "西桥社区", Level: procedure.Community, Path: "/street/third/"}
	f.Units["first"] = record.Unit{Name: "示例社区", Path: "/street/third/first/", MergedInto: "third"}
	f.readerPosts = []record.Post{{Unit: "third"}}

	listed := listAssignments(f)
	require.Len(t, listed, 1)
	require.Equal(t, "示例社区任务书", listed[0].Title)
	require.Equal(t, []string{"third"}, listed[0].Parties)
}
