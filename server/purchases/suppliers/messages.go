package suppliers

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/platform/retry"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/purchases/tenders"
	"gongzhi/server/rest"
)

const (
	// runOverlap is how far a run of NotifySuppliers reads back before the previous one, because an event is
	// stored after its time.
	runOverlap = 10 * time.Minute
	// longestStop is how far the first run of a process reads back. It covers a server that was off for a long holiday.
	longestStop = 10 * 24 * time.Hour
)

// messageRef is what the outbox stores of a message to a supplier. It has no text and no address, and does not reveal
// who takes part in a purchase: that is secret until the offers are opened.
type messageRef struct {
	// Case, Seq and Alias name an event and one of its recipients.
	Case  string `json:"case,omitempty"`
	Seq   int64  `json:"seq,omitempty"`
	Alias string `json:"alias,omitempty"`
	// Reset, Code and Confirmed name the request for a new password, or its confirmation.
	Reset     string `json:"reset,omitempty"`
	Code      string `json:"code,omitempty"`
	Confirmed bool   `json:"confirmed,omitempty"`
}

var errOutdated = &retry.PermanentError{Reason: "内容已失效，不再发送"}

// announcedNotices are the kinds of notice of which participants are notified: corrections, results and terminations.
var announcedNotices = []string{"change", "void", "result", "list", "nobody", procedure.NoticeOfCorrection}

// The message to the sender of a letter that has been answered. Its text follows the name of the purchase.
const (
	answeredSubject = "来函已有答复"
	answeredText    = "的来函已有答复。"
)

// ModuleName names the module of purchases. A message to a supplier carries it, so that this module sends it.
const ModuleName = "purchases"

// notifyProgress says from when the next run of NotifySuppliers reads events.
type notifyProgress struct {
	since  time.Time
	failed map[string]time.Time // the earlier time of each purchase whose suppliers are still to be notified, by case
}

// NotifySuppliers queues a mail or an SMS for each supplier whom an event since its last run concerns. A message only
// points to the suppliers' pages. A purchase that fails is named in the error, and is alone in being read again from
// where it was. It does nothing if neither channel is configured.
func (s *Service) NotifySuppliers(ctx context.Context) error {
	if s.describeCodeChannels() == "" {
		return nil
	}

	now := s.Clock.Now()
	hasTender := func(kind procedure.Kind) bool { return s.Hooks[kind].Tender != nil }
	purchases, err := s.loadCasesOfKinds(ctx, hasTender, nil)
	if err != nil {
		return err
	}

	last := cmp.Or(s.notified.Load(), &notifyProgress{since: now.Add(-longestStop)})
	next := &notifyProgress{since: now.Add(-runOverlap), failed: map[string]time.Time{}}
	err = each.Do(ctx, purchases, awaited.NameCase, func(c record.Case) error {
		since := cmp.Or(last.failed[c.Number], last.since)
		if c.ChangedAt.Before(since) {
			return nil
		}

		next.failed[c.Number] = since // it stays there after an error or a panic
		if err := s.notifyOfEventsSince(ctx, c, since); err != nil {
			return err
		}
		delete(next.failed, c.Number)
		return nil
	})

	if each.IgnoreBadItems(err) == nil {
		s.notified.Store(next)
	}
	return err
}

// notifyOfEventsSince calls notifyOfEvent for the recent events of a purchase, if it has invited suppliers.
func (s *Service) notifyOfEventsSince(ctx context.Context, c record.Case, since time.Time) error {
	tender, invites, err := s.Tenders.LoadTender(ctx, c)
	if err != nil || !invites {
		return err
	}

	view := s.viewTender(c, tender)
	events, err := s.Reader.Events(ctx, c.Number, 0, 0)
	for _, e := range events {
		if !e.At.Before(since) {
			err = errors.Join(err, s.notifyOfEvent(ctx, view, e))
		}
	}
	return err
}

// notifyOfEvent queues a message for each supplier whom an event of a tender concerns.
func (s *Service) notifyOfEvent(ctx context.Context, t tenderView, e procedure.Event) error {
	_, _, to, err := s.composeMessage(ctx, t, e)
	if err != nil || len(to) == 0 {
		return err
	}

	key, err := s.Bidding.Key.Of(ctx, t.Number)
	if err != nil {
		return err
	}

	var failed []error
	for _, who := range to {
		failed = append(failed, s.queueMessage(ctx, who, messageRef{
			Case:  t.Number,
			Seq:   e.Seq,
			Alias: key.MessageAlias(e.Seq, who.ID),
		}))
	}

	return errors.Join(failed...)
}

// notifyOfReset queues the message that officials have requested or confirmed a new password. It also queues one for a
// credit code without an account, because the time taken must not reveal whether there is one. The reset is already
// stored, so a failure is only logged.
func (s *Service) notifyOfReset(ctx context.Context, r bidding.Recovery) {
	who, err := s.findSupplier(ctx, r.Code)
	if err == nil {
		err = s.queueMessage(ctx, who, messageRef{Reset: r.ID, Code: r.Code, Confirmed: r.Confirmed})
	}
	if err != nil {
		s.Logger.WarnContext(ctx, "a supplier was not told of a password reset", "error", err)
	}
}

// queueMessage queues the mail or SMS to a supplier that ref identifies, unless the outbox already has it.
func (s *Service) queueMessage(ctx context.Context, who bidding.Supplier, ref messageRef) error {
	encoded, err := json.Marshal(ref)
	if err != nil {
		return err
	}
	way, _ := s.channelTo(who)
	return s.Outbox.QueueMessages(ctx, []notify.Message{{
		Source:   fmt.Sprintf("supplier.%s%s.%t", ref.Alias, ref.Reset, ref.Confirmed),
		Kind:     notify.ToExternal,
		At:       s.Clock.Now(),
		External: &notify.External{Module: ModuleName, Channel: way, Ref: encoded},
	}})
}

// SendMessage composes and sends a queued mail or SMS to a supplier, about an event or a password reset.
func (s *Service) SendMessage(ctx context.Context, p notify.Parcel) error {
	// The server chose the channel when it queued the message. If this worker lacks the settings for that channel, the
	// attempt fails and is retried, so that the health page shows the message.
	if !s.canSendOver(p.External.Channel) {
		return errors.New(notify.Unconfigured(p.External.Channel))
	}
	var ref messageRef
	if err := json.Unmarshal(p.External.Ref, &ref); err != nil {
		return err
	}
	if ref.Reset != "" {
		return s.sendResetMessage(ctx, p.ID, ref)
	}
	return s.sendEventMessage(ctx, p.ID, ref)
}

// sendEventMessage sends a supplier the message about an event. It returns errOutdated if the event no
// longer concerns it.
func (s *Service) sendEventMessage(ctx context.Context, id string, ref messageRef) error {
	t, err := s.findTender(ctx, ref.Case)
	if err != nil {
		return err
	}

	events, err := s.Reader.Events(ctx, ref.Case, ref.Seq-1, 1)
	if err != nil || len(events) == 0 {
		return cmp.Or[error](err, errOutdated)
	}
	subject, text, to, err := s.composeMessage(ctx, t, events[0])
	if err != nil {
		return err
	}

	key, err := s.Bidding.Key.Of(ctx, ref.Case)
	if err != nil {
		return err
	}

	for _, who := range to {
		if key.MessageAlias(ref.Seq, who.ID) == ref.Alias {
			return s.sendToSupplier(ctx, id, who, tenders.PublicPath(t.Number), subject,
				"“"+t.Title+"”（"+t.Number+"）"+text+"请登录供应商网页查看。")
		}
	}

	return errOutdated
}

// sendResetMessage notifies a supplier that officials have requested or confirmed a reset of its password.
func (s *Service) sendResetMessage(ctx context.Context, id string, ref messageRef) error {
	all, err := s.Bidding.Store.Recoveries(ctx, ref.Code)
	i := slices.IndexFunc(all, func(r bidding.Recovery) bool { return r.ID == ref.Reset })
	if err != nil || i < 0 {
		return cmp.Or[error](err, errOutdated)
	}

	r := all[i]
	who, err := s.findSupplier(ctx, r.Code)
	if err != nil {
		return err
	}

	subject, text := "贵单位有一项密码重设申请", r.UnitName+"的"+r.By.Name+"申请重设贵单位的密码，正在等待复核。"
	if ref.Confirmed {
		subject, text = "贵单位的密码已重设", describeReset(r)+"。原密码已失效。"
	}
	return s.sendToSupplier(ctx, id, who, tenders.SuppliersPath, subject,
		text+"如非贵单位申请，请在供应商网页点击「忘记密码」重新设置，核对递交的文件，并向区督查部门反映。")
}

// composeMessage returns the message to suppliers about an event, and its recipients. Most events have no recipient.
func (s *Service) composeMessage(
	ctx context.Context, t tenderView, e procedure.Event,
) (subject, text string, to []bidding.Supplier, err error) {
	var p struct {
		Stage, What, Case string
		Answer            procedure.Answer
	}
	if e.Type == procedure.StageLeft {
		to, err = s.objectorsAnsweredBy(ctx, t, e.Seq)
		return answeredSubject, answeredText, to, err
	}
	if e.Type != procedure.TaskAnswered && e.Type != procedure.NoticePosted && e.Type != procedure.ChildEnded {
		return "", "", nil, nil
	}
	if err := json.Unmarshal(e.Data, &p); err != nil {
		return "", "", nil, err
	}

	kind, _, _ := strings.Cut(p.What, "-")
	switch {
	case p.Stage == purchases.FinalCallStage && p.Answer == procedure.Submit:
		until, to, err := s.awaitedFinals(ctx, t)
		return "请提交最后报价", "正在征集最后报价，" + rest.EndTime(until) + " 截止。", to, err
	case e.Type == procedure.NoticePosted && slices.Contains(announcedNotices, kind):
		// A notice from before the last round is not sent, because it concerned the bidders of an earlier round.
		if round := t.Last(); round != nil && e.At.Before(round.From) {
			return "", "", nil, nil
		}
		to, err = s.participants(ctx, t)
		subjects := map[string]string{
			"change":                     "有更正",
			procedure.NoticeOfCorrection: "有更正",
			"void":                       "已终止",
			"nobody":                     "已终止",
		}
		subject = cmp.Or(subjects[kind], "已公布结果")
		return subject, subject + "。", to, err
	case e.Type == procedure.ChildEnded && p.Case != "":
		to, err = s.senderOf(ctx, t.Number, p.Case)
		return answeredSubject, answeredText, to, err
	}

	return "", "", nil, nil
}

// awaitedFinals returns the deadline of the running round of final prices, and the suppliers invited to it.
func (s *Service) awaitedFinals(
	ctx context.Context, t tenderView,
) (until time.Time, invited []bidding.Supplier, err error) {
	finals, err := s.Tenders.FinalRounds(ctx, t.Number, t.Tender, len(t.Rounds))
	if len(finals) == 0 || finals[len(finals)-1].Closed {
		return until, nil, err
	}
	last := finals[len(finals)-1]
	return last.Call.Until, slicex.Map(last.Invited, func(o bidding.Offer) bidding.Supplier { return o.Supplier }), nil
}

// participants returns the suppliers who have an offer in the last round of a tender, or have written about it.
func (s *Service) participants(ctx context.Context, t tenderView) ([]bidding.Supplier, error) {
	known, err := s.Bidding.Store.Suppliers(ctx)
	if err != nil {
		return nil, err
	}

	ids := slicex.Map(known, func(k bidding.Known) string { return k.ID })
	if ids, err = s.Bidding.Bidders(ctx, tenders.RoundOf(t.Number, t.Tender, len(t.Rounds)), ids); err != nil {
		return nil, err
	}
	letters, err := s.Bidding.Store.Letters(ctx, t.Number)
	for _, l := range letters {
		ids = append(ids, l.Supplier.ID)
	}

	all := slicex.FilterMap(known, func(k bidding.Known) (bidding.Supplier, bool) {
		return k.Supplier, slices.Contains(ids, k.ID)
	})
	return all, err
}

// senderOf returns the sender of the letter about purchase that was filed as a case; registered is that case's number.
// It may return none.
func (s *Service) senderOf(ctx context.Context, purchase, registered string) ([]bidding.Supplier, error) {
	letters, err := s.Bidding.Store.Letters(ctx, purchase)
	for _, l := range letters {
		if as, err := s.Tenders.LetterCaseNumber(ctx, l); err != nil {
			return nil, err
		} else if as == registered {
			return []bidding.Supplier{l.Supplier}, nil
		}
	}
	return nil, err
}
