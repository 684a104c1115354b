package admission

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

func answered(task string, round int, answer procedure.Answer, note string) procedure.Event {
	e := procedure.NewEvent(procedure.TaskAnswered, time.Time{}, procedure.Actor{}, "", procedure.Answered{
		Task:   task,
		Stage:  Decision.Name,
		Round:  round,
		Answer: answer,
	})
	e.Note = note
	return e
}

func TestConditionsAreThoseOfTheLastDecision(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		events []procedure.Event
		want   string
	}{
		"none": {[]procedure.Event{answered("a", 1, procedure.Agree, "同意")}, ""},
		"some": {[]procedure.Event{answered("a", 1, procedure.AgreeIf, "只在工作日")}, "只在工作日"},
		"taken back": {
			[]procedure.Event{answered("a", 1, procedure.AgreeIf, "旧"), answered("a", 1, procedure.Agree, "")},
			"",
		},
		"returned": {
			[]procedure.Event{answered("a", 1, procedure.AgreeIf, "旧"), answered("b", 2, procedure.AgreeIf, "新")},
			"新",
		},
	} {
		s, err := Fold(c.events)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.Conditions(); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestNotice_NamesWorkConditionsCommunitiesAndDays(t *testing.T) {
	t.Parallel()
	f := Form{Content: "引导入户", PersonDays: 5, Start: calendar.Date{Year: 2026, Month: 10, Day: 26}}
	require.Equal(t, "社区工作内容：引导入户\n涉及社区：槐荫社区\n时间：2026年10月26日（周一）起，长期", f.Work([]string{"槐荫社区"}, "").Describe().String())
	f.End = f.Start.AddDays(4)
	require.Equal(t, "社区工作内容：引导入户\n准入条件：只在工作日\n每社区工作量 5 人·天\n涉及社区：槐荫社区、潮声社区\n时间：2026年10月26日（周一）至 2026年10月30日（周五），到期自动退出",
		f.Work([]string{"槐荫社区", "潮声社区"}, "只在工作日").Describe().String())
}

func TestTheSameWork(t *testing.T) {
	t.Parallel()
	day := func(s string) calendar.Date { d, _ := calendar.ParseDate(s); return d }
	mine := Form{
		Title:       "协助 2026 年秋季小微服务网点摸底登记",
		Start:       day("2026-10-26"),
		End:         day("2026-12-20"),
		Communities: []string{"0101", "0102"},
	}
	for name, c := range map[string]struct {
		spoil func(*Form)
		want  bool
	}{
		"the same":           {func(*Form) {}, true},
		"in other words":     {func(f *Form) { f.Title = "小微服务网点秋季摸底登记工作" }, true},
		"one community more": {func(f *Form) { f.Communities = []string{"0102", "0201"} }, true},
		"other communities":  {func(f *Form) { f.Communities = []string{"0201"} }, false},
		"a later time":       {func(f *Form) { f.Start, f.End = day("2026-12-21"), day("2027-01-31") }, false},
		"without an end":     {func(f *Form) { f.Start, f.End = day("2026-12-20"), calendar.Date{} }, true},
		"other work":         {func(f *Form) { f.Title = "协助 2026 年秋季流感疫苗接种登记" }, false},
		"only common words":  {func(f *Form) { f.Title = "协助社区居民工作" }, false},
	} {
		other := mine
		c.spoil(&other)
		if got := mine.IsSameWork(other); got != c.want || other.IsSameWork(mine) != got {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
