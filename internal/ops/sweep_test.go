package ops

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/each"
)

// shelf keeps incidents in memory.
type shelf struct {
	known  map[Kind][]Incident
	runs   map[Kind]Run
	broken Kind // whose folds fail
}

func (s *shelf) Fold(_ context.Context, kind Kind, _ time.Time, run Run, f func([]Incident) []Change) error {
	if kind == s.broken {
		return errors.New("database gone")
	}

	run.LastOK = s.runs[kind].LastOK
	if run.Error == "" {
		run.LastOK = &run.At
	}

	s.runs[kind] = run
	for _, c := range f(s.known[kind]) {
		if c.New {
			s.known[kind] = append(s.known[kind], c.Incident)
			continue
		}
		s.known[kind] = []Incident{c.Incident}
	}

	return nil
}

func (s *shelf) Runs(context.Context) ([]Run, error) { return slices.Collect(maps.Values(s.runs)), nil }

type looking struct {
	kind Kind
	look func() ([]Finding, error)
}

func (l looking) Kind() Kind                                           { return l.kind }
func (l looking) Detect(context.Context, time.Time) ([]Finding, error) { return l.look() }

// A detector that fails or panics takes no other with it; that it failed is an incident, and what it
// found before stands.
func TestSweep_Failures(t *testing.T) {
	t.Parallel()
	k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
	found := func() ([]Finding, error) { return []Finding{{Cause: "a", Since: nine}}, nil }
	late, silent := found, found
	now := nine
	s := Sweep{
		Store:  k,
		Now:    func(context.Context) (time.Time, error) { return now, nil },
		Watch:  func() time.Time { return nine },
		Logger: slog.New(slog.DiscardHandler),
	}
	run := func() error {
		s.Detectors = []Detector{looking{Overdue, late}, looking{Silent, silent}}
		now = now.Add(time.Minute)
		return s.Run(t.Context())
	}
	require.NoError(t, run())
	require.Empty(t, k.known[Sweeping])

	late = func() ([]Finding, error) { panic("nil map") }
	silent = func() ([]Finding, error) { return nil, nil }
	require.NoError(t, run())
	require.Equal(t, Open, k.known[Overdue][0].State, "nothing is known about it")
	require.Equal(t, Resolved, k.known[Silent][0].State, "the other has looked")
	require.Equal(t, "panic: nil map", k.runs[Overdue].Error)
	require.Empty(t, k.runs[Silent].Error)
	require.Len(t, k.known[Sweeping], 1)
	require.Equal(t, "「超期未办」的检测未能完成，该类卡点的状态暂无法更新。", k.known[Sweeping][0].Sentence.Text)

	late = found
	require.NoError(t, run())
	require.Equal(t, Resolved, k.known[Sweeping][0].State)

	k.broken = Overdue
	require.ErrorContains(t, run(), "fold overdue: database gone")
	require.Equal(t, now, k.runs[Silent].At, "the other was folded")
}

func TestSweep_ReadsWhileTheEngineIsAsked(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		read := make(chan struct{})
		k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
		s := Sweep{
			Detectors: []Detector{
				looking{Code, func() ([]Finding, error) {
					<-read
					return nil, nil
				}},
				looking{Clock, func() ([]Finding, error) {
					close(read)
					return []Finding{{Cause: "a", Since: nine}}, nil
				}},
			},
			Store:  k,
			Now:    func(context.Context) (time.Time, error) { return nine, nil },
			Watch:  func() time.Time { return nine },
			Logger: slog.New(slog.DiscardHandler),
		}

		require.NoError(t, s.Run(t.Context()))
		require.Len(t, k.known[Clock], 1)
		require.Empty(t, k.known[Sweeping], "no detector has failed or run twice")
	})
}

type failures []FailedDelivery

func (f failures) FailedDeliveries(context.Context) ([]FailedDelivery, error) { return f, nil }

func (failures) DeadChannels(context.Context) (map[string]string, error) { return nil, nil }

type deadMail struct{ failures }

func (deadMail) DeadChannels(context.Context) (map[string]string, error) {
	return map[string]string{"邮件": "邮件服务器账号认证失败"}, nil
}

func TestADeadChannelIsOneFindingWithAllThatItLost(t *testing.T) {
	t.Parallel()
	found := detect(t, UndeliveredDetector{deadMail{}}, nine)
	require.Len(t, found, 1, "before anything is given up")
	require.Contains(t, found[0].Facts[FactRemedy], "doctor")

	lost := failures{
		{Case: "1", Channel: "邮件", Why: "连接失败", Shared: true},
		{Case: "2", Channel: "邮件", Why: "账号认证失败", Shared: true},
	}
	found = detect(t, UndeliveredDetector{deadMail{lost}}, nine)
	require.Len(t, found, 1)
	require.Contains(t, found[0].Sentence.Text, "邮件发送失败：邮件服务器账号认证失败。2 条消息未送达")
	require.Len(t, found[0].Cases, 2)
}

// A wrong address is one line, however many reminders went there.
func TestUndelivered(t *testing.T) {
	t.Parallel()
	mail := FailedDelivery{
		ID:       "d1",
		Case:     "1",
		Title:    "甲",
		Person:   "示例-孙一",
		Unit:     "XW-TJ",
		UnitName: "区统计局",
		Channel:  "邮件",
		Why:      "地址不存在。",
		At:       nine.Add(time.Hour),
	}

	again, hook := mail, mail
	again.ID = "d2"
	again.Case = "2"
	again.At = nine
	hook.ID, hook.Channel = "d3", "企业微信"

	found := detect(t, UndeliveredDetector{failures{mail, again, hook}}, nine)
	require.Len(t, found, 2)
	require.Equal(t, "发送给 示例-孙一 的提醒未送达：邮件，地址不存在，共 2 条。", found[0].Sentence.Text)
	require.Equal(t, nine, found[0].Since)
	require.Len(t, found[0].Cases, 2)
	require.Equal(t, "发送给 示例-孙一 的提醒未送达：企业微信，地址不存在。", found[1].Sentence.Text)

	quota := FailedDelivery{
		ID:      "d4",
		Case:    "1",
		Person:  "甲",
		Unit:    "XW-TJ",
		Channel: "短信",
		Why:     "余额不足",
		Shared:  true,
		At:      nine,
	}

	other := quota
	other.Person = "乙"
	found = detect(t, UndeliveredDetector{failures{quota, other}}, nine)
	require.Len(t, found, 1, "a fault of the channel is one line for all people")
	require.Equal(t, "短信发送失败：余额不足。2 条消息未送达。", found[0].Sentence.Text)
	require.Len(t, found[0].Cases, 1)
	require.Empty(t, detect(t, UndeliveredDetector{failures{}}, nine))
}

// Every kind has a title and its place in the list.
func TestKinds(t *testing.T) {
	t.Parallel()
	require.Len(t, slices.Compact(slices.Sorted(slices.Values(Kinds()))), len(Kinds()))
	for _, k := range Kinds() {
		require.NotEmpty(t, k.Title())
	}
}

// Without the engine that is the one thing said of the machine, and people's work is looked at as ever.
func TestSweep_NoEngine(t *testing.T) {
	t.Parallel()
	k, gone := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}, errors.New("refused")
	s := Sweep{
		Store:  k,
		Now:    func(context.Context) (time.Time, error) { return nine, nil },
		Watch:  func() time.Time { return nine },
		Logger: slog.New(slog.DiscardHandler),
		Detectors: []Detector{
			Unreachable{func(context.Context) error { return gone }},
			looking{Disagree, func() ([]Finding, error) { return nil, gone }},
			looking{Overdue, func() ([]Finding, error) { return []Finding{{Cause: "a"}}, nil }},
		},
	}
	require.NoError(t, s.Run(t.Context()))
	require.ElementsMatch(t, []Kind{NoEngine, Overdue}, slices.Collect(maps.Keys(k.known)))

	gone = nil
	require.NoError(t, s.Run(t.Context()))
	require.Equal(t, Resolved, k.known[NoEngine][0].State)
	require.Empty(t, k.runs[Disagree].Error)
}

// A detector that times out during a backlog is no incident. One that goes on timing out is.
func TestSweep_Timeouts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		failure     error
		took, pause time.Duration // pause is the time from the last success to the first timeout
		tolerated   int
	}{
		"the sweep's timeout":  {context.DeadlineExceeded, 0, time.Minute, 4},
		"the client's timeout": {errors.New("deadline exceeded"), 10 * time.Second, time.Minute, 4},
		"after a standstill":   {context.DeadlineExceeded, 0, time.Hour, 1},
	} {
		k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
		now, watch := nine, nine
		var failure error

		slow := looking{
			Disagree,
			func() ([]Finding, error) {
				watch = watch.Add(c.took)
				return nil, failure
			},
		}

		s := Sweep{
			Detectors: []Detector{slow},
			Store:     k,
			Logger:    slog.New(slog.DiscardHandler),
			Now:       func(context.Context) (time.Time, error) { return now, nil },
			Watch:     func() time.Time { return watch },
		}
		require.NoError(t, s.Run(t.Context()))
		failure = c.failure

		now = now.Add(c.pause)
		for range c.tolerated {
			require.NoError(t, s.Run(t.Context()))
			require.Empty(t, k.known[Sweeping], name)
			require.NotEmpty(t, k.runs[Disagree].Error, name)
			now = now.Add(time.Minute)
		}

		require.NoError(t, s.Run(t.Context()))
		require.Len(t, k.known[Sweeping], 1, name)
	}
}

func TestSweep_ADamagedCaseHidesNoOtherAndNamesItsRemedy(t *testing.T) {
	t.Parallel()
	k := &shelf{known: map[Kind][]Incident{}, runs: map[Kind]Run{}}
	s := Sweep{
		Store:  k,
		Now:    func(context.Context) (time.Time, error) { return nine, nil },
		Watch:  clockAt(nine),
		Logger: slog.New(slog.DiscardHandler),
	}
	sweep := func(cause string, unread error) {
		look := func() ([]Finding, error) { return []Finding{{Cause: cause, Since: nine}}, unread }
		s.Detectors = []Detector{looking{Overdue, look}}
		require.NoError(t, s.Run(t.Context()))
	}
	var damaged each.Error
	damaged.Add("办件 N", errors.New("bad"))

	sweep("damaged later", nil)
	sweep("good", &damaged)

	require.Len(t, k.known[Overdue], 2)
	for _, incident := range k.known[Overdue] {
		require.Equal(t, Open, incident.State, incident.Cause)
	}
	require.Len(t, k.known[Sweeping], 1)
	require.Contains(t, k.known[Sweeping][0].Facts["error"], "办件 N")
}
