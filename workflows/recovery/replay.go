package recovery

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
)

// This file replays a case in memory, to find out whether it can be rebuilt and from which inputs.

// CodeUnrecoverable is the code of the refusal that says why a case cannot be rebuilt.
const CodeUnrecoverable = "recover.impossible"

func errUnrecoverable(format string, args ...any) error {
	return procedure.Errorf(procedure.Conflict, CodeUnrecoverable, format, args...)
}

type replayResult struct {
	filing      procedure.Filing
	head        int64
	closed      bool
	provisional []string // the calendar versions of its deadlines in years without published days off
	heard       int      // how many signals of other cases the search was given
	script      []byte
	sent        []Signal // the signals that the case sent, as far as the replay got
	why         error    // why the case cannot be rebuilt; nil if it can
	detail      error    // the cause of why, for the log

	missed []Signal // signals to this case that the engine may have lost
	doubt  error    // set if a signal to the case may be unknown
}

// replayer replays cases. Some signals leave no event, such as whether a complaint holds a purchase, so it replays
// their senders too.
type replayer struct {
	*Service
	known map[string]*replayResult

	// Of the current round:
	visited          map[string]bool
	searched, failed bool
}

// replay finds the script (the inputs) that reproduces a case's events. Linked cases need each other's signals, so it
// repeats while one fails and another gets further. If the case cannot be rebuilt, the result's field why says so; err
// is only for technical failures.
func (r *replayer) replay(ctx context.Context, number string) (*replayResult, error) {
	for {
		r.visited = map[string]bool{}
		r.searched = false
		r.failed = false
		out, err := r.visit(ctx, number, true)
		if err != nil || !r.failed || !r.searched {
			return out, err
		}
	}
}

// visit replays a case and the senders of its signals, reusing and updating the cache r.known. wanted is false if the
// case is needed only as a sender. It returns nil for a case whose own replay is in progress and has no result yet.
func (r *replayer) visit(ctx context.Context, number string, wanted bool) (*replayResult, error) {
	last := r.known[number]
	if r.visited[number] {
		return last, nil
	}

	r.visited[number] = true
	if !wanted && last != nil && last.why == nil {
		if e, err := r.Store.LastWorkflowEvent(ctx, number); err != nil || e.Seq == last.head {
			return last, err
		}
	}

	s := &search{
		Service:  r.Service,
		ctx:      ctx,
		now:      r.Now(),
		commands: map[string]procedure.Command{},
		cache:    map[string]any{},
	}

	out := &replayResult{}
	err := r.loadCase(s, number)
	if len(s.events) > 0 {
		end := s.events[len(s.events)-1]
		out.filing = s.filing
		out.head = end.Seq
		out.closed = end.Type == procedure.CaseClosed
		clocked := slicex.Filter(s.events, carriesDeadline)
		out.provisional = slicex.FilterMap(clocked, func(e procedure.Event) (string, bool) {
			deadline := procedure.PayloadOf[procedure.Clocked](e).Deadline
			return deadline.CalendarVersion, deadline.Provisional
		})
	}

	if err == nil {
		failed := last != nil && last.why != nil
		err = r.collectSignals(s, out, possibleSenders(s.filing, s.events, wanted || failed, failed))
	}

	switch {
	case err != nil:
	case last != nil && last.head == out.head && last.heard >= out.heard:
		out.filing = last.filing
		out.heard = last.heard
		out.script = last.script
		out.sent = last.sent
		out.why = last.why
		out.detail = last.detail
	default:
		r.searched = true
		err = out.findScript(s)
	}

	if refusal := procedure.AsError(err); refusal != nil {
		out.why = errUnrecoverable("%s", refusal.Message)
		out.sent = impliedSignals(s.filing, s.events)
		err = nil
	}
	if err != nil {
		return nil, fmt.Errorf("replay %s: %w", number, err)
	}

	r.known[number], r.failed = out, r.failed || out.why != nil
	return out, nil
}

// findScript sets out.script from the case's recorded inputs or, if it has none, by searching. If neither
// works it sets out.why.
func (out *replayResult) findScript(s *search) error {
	inputs, err := s.Store.Inputs(s.ctx, s.filing.Case)
	if err != nil {
		return err
	}
	if len(inputs) > 0 && inputs[0].Seq > out.head {
		return errUnrecoverable("读取记录期间本办件有新进展，请重试")
	}

	inputs = slices.DeleteFunc(inputs, func(in record.RecordedInputs) bool { return in.Seq > out.head })
	if len(inputs) > 0 {
		return out.replayJournal(s, inputs)
	}
	if err := s.readCommands(); err != nil {
		return err
	}

	best, err := s.run()
	if err != nil {
		return err
	}
	out.sent = best.sent
	if best.hasReproducedAllEvents() {
		return out.encodeScript(best.script)
	}

	e := s.events[min(best.matched, len(s.events)-1)]
	out.noteMismatch(s, e, best.failure)
	if s.exhausted {
		out.why = errUnrecoverable(
			"本办件于升级前发起，未记录并行环节的先后顺序；推算至第 %d 条（%s）时，已达到时间或次数上限",
			e.Seq, formatEventTime(e),
		)
	}

	return nil
}

// noteMismatch records in out that the replay failed at event e because of detail, and adds to out.sent the signals
// that s.events imply.
func (out *replayResult) noteMismatch(s *search, e procedure.Event, detail error) {
	out.why = errUnrecoverable("按办理记录重建至第 %d 条（%s，%s）时，当前程序无法得出相同结果",
		e.Seq, formatEventTime(e), e.Type)
	out.sent = append(out.sent, impliedSignals(s.filing, s.events)...)
	out.detail = detail
}

func formatEventTime(e procedure.Event) string {
	return e.At.In(calendar.Zone).Format("2006-01-02 15:04")
}

// encodeScript sets out.script to the encoded script. If that exceeds caserun.MaxScript, it sets out.why and
// returns no error.
func (out *replayResult) encodeScript(script caserun.Script) (err error) {
	out.script, err = script.Encode()
	if len(out.script) > caserun.MaxScript {
		out.why = errUnrecoverable("办理记录过长，压缩后为 %d KiB，超过 %d KiB",
			len(out.script)>>10, caserun.MaxScript>>10)
	}
	return err
}

// loadCase reads a case's events, filing and workflow into s, and checks that the event log has no gap.
func (r *replayer) loadCase(s *search, number string) (err error) {
	if s.events, err = r.Store.Events(s.ctx, number, 0, 0); err != nil {
		return err
	}

	end := slices.IndexFunc(s.events, func(e procedure.Event) bool { return e.Type == procedure.CaseClosed })
	if end >= 0 {
		s.events = s.events[:end+1] // no workflow has emitted the later ones
	}
	if len(s.events) == 0 || s.events[0].Type != procedure.CaseStarted {
		return errUnrecoverable("未找到本办件的立案记录")
	}

	filing := procedure.PayloadOf[procedure.Started](s.events[0]).Filing
	s.filing = filing
	for i, e := range s.events {
		if e.Seq != int64(i+1) || (i > 0 && e.Prev != s.events[i-1].Hash) {
			return errUnrecoverable("记录从第 %d 条起不完整，请用 verify case 核验", i+1)
		}
	}

	if s.filing, err = r.Store.WithDefinitionText(s.ctx, filing); err != nil {
		return errUnrecoverable("未找到立案时的事项定义（第 %d 版）", filing.Version)
	}
	if s.caseWorkflow = r.Workflow(s.filing); s.caseWorkflow == nil {
		return errUnrecoverable("本程序不支持「%s」类事项", filing.Kind)
	}

	return nil
}

// readCommands loads into s.commands the commands that the case's events name, except the filing.
func (s *search) readCommands() (err error) {
	for _, e := range s.events {
		if _, known := s.commands[e.Command]; known || e.Command == "" || e.Command == s.filing.Command {
			continue
		}
		s.commands[e.Command], err = s.readCommand(e.Command, e.Seq)
		if err != nil {
			return err
		}
	}
	return nil
}

// collectSignals replays the senders, and sets s.incoming to their signals to the case that cause no event. It
// also sets out.heard, out.missed (the signals to resend), and out.doubt if a sender that may suspend the case
// cannot be rebuilt.
func (r *replayer) collectSignals(s *search, out *replayResult, senders []string) error {
	toOthers := func(signal Signal) bool { return signal.To != s.filing.Case }
	var all []Signal
	for _, number := range senders {
		sender, err := r.visit(s.ctx, number, false)
		if err != nil {
			return err
		}
		if sender == nil {
			continue
		}
		if sender.why != nil && !sender.closed && hasOpenCaseFiledAbout(s.events) {
			out.doubt = errUnrecoverable("关联办件 %s 无法重建，无法确定本办件是否因质疑、投诉暂停；请先处理该关联办件", number)
		}
		all = append(all, slices.DeleteFunc(slices.Clone(sender.sent), toOthers)...)
		out.missed = append(out.missed, slices.DeleteFunc(currentSignals(sender.sent, sender.closed), toOthers)...)
	}

	s.incoming = signalsWithoutEvents(all, s.filing, s.events)
	out.heard = len(s.incoming)
	return nil
}
