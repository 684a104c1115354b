package purchase

import (
	"cmp"
	"fmt"
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// discloser follows the notices of a purchase. Each round is a process of its own, but a lot's first round is part of its parent's.
type discloser struct {
	purchasing.Disclosure
	number     string
	lot        int
	failures   int
	announced  bool   // the present round has a notice
	award      string // that stands
	contracted bool
	invited    Form // at the last invitation or correction
}

// Disclose is part of purchasing.Hooks.
func (intake) Disclose(filed []byte, events []procedure.Event) (purchasing.Disclosure, error) {
	var d discloser
	f, err := Parse(filed)
	if err != nil || len(events) == 0 {
		return d.Disclosure, err
	}
	switch o := f.Origin; {
	case o != nil && o.Lot > 0:
		d.Parent, d.lot = o.Case, o.Lot
	case o != nil:
		d.Renews = o.Case
	}
	postings, children, err := purchasing.Postings(filed, events, Kind)
	d.number, d.Parts = events[0].Case, children // a renewal among them names no parent
	for i := 0; i < len(postings) && err == nil; i++ {
		err = d.add(postings[i])
	}
	return d.Disclosure, err
}

func (d *discloser) process(failures int) string {
	switch {
	case failures > 0:
		return fmt.Sprintf("%s-r%d", d.number, failures+1)
	case d.lot > 0:
		return d.Parent
	}
	return d.number
}

func (d *discloser) add(p purchasing.Posting) (err error) {
	f, err := Parse(p.Form)
	if err != nil {
		return err
	}
	n := p.Notice(d.process(d.failures))
	n.Agency, n.Repeats = oneLine(f.Agency.Name), Excerpt(p.Text)
	if d.failures > 0 {
		n.Retries = d.process(d.failures - 1)
	} else {
		n.Lot = d.lot
	}
	switch {
	case p.What == PaperNeed:
		n.Step, n.Title, n.Need = purchasing.Planned, f.Title, f.Need
	case p.What == PaperIntent:
		n.Step, n.Title, n.Need, n.Budget = purchasing.Planned, f.Title, f.Need, f.Budget
	case p.What == PaperStart:
		f.invites(&n, purchasing.Invited)
		err = d.terms(&n, p)
	case p.What == PaperChange:
		f.invites(&n, purchasing.Amended)
		err = d.terms(&n, p)
	case awardOf(p.What) > 0:
		n.Step, err = purchasing.Awarded, d.awards(&n, f, p)
		if len(n.Awards) > 0 {
			n.Tenderers = f.tenderers()
		}
	case p.What == PaperContract:
		if d.Renews != "" && d.award == "" { // a renewal has no earlier notice
			f.invites(&n, purchasing.Contracted)
			n.Renewal = "原合同的采购方式是" + f.Channel.Label() + "。" + n.Renewal
			n.Channel, err = rules.SoleSource, d.awards(&n, f, p)
		}
		n.Step, n.Award, d.contracted = purchasing.Contracted, d.award, true
		err = cmp.Or(err, f.publicContract(&n, p))
	case p.What == PaperVoid && !p.Last:
		n.Step, n.Withdrawn = purchasing.Failed, d.withdraw()
		d.failures, d.announced, d.Notices = d.failures+1, false, append(d.Notices, n)
		return nil
	case p.What == PaperVoid || p.Aborted() && d.announced && !d.contracted:
		n.Step, n.Withdrawn = purchasing.Cancelled, d.withdraw()
	default:
		return nil
	}
	d.announced, d.Notices = true, append(d.Notices, n)
	return err
}

// withdraw returns the award that stood until now, if any.
func (d *discloser) withdraw() (ids []string) {
	if d.award != "" {
		ids = []string{d.award}
	}
	d.award, d.contracted = "", false
	return ids
}

func (d *discloser) awards(n *purchasing.Notice, f Form, p purchasing.Posting) error {
	h, err := HistoryOf(p.Before)
	if err != nil {
		return err
	}
	rule, _, err := ruleOf(h.Pinned)
	if err != nil {
		return err
	}
	n.Withdrawn = d.withdraw()
	won, found := f.winner(rule, h)
	if !found {
		return nil
	}
	firms := f.MembersOf(won)
	firm := f.firmOf(won)
	if len(firms) == 0 {
		firms = []purchasing.ConsortiumMember{{Name: firm.Name, Code: firm.Code}}
	}
	d.award, n.Awards = n.ID, []purchasing.PublicAward{{ID: n.ID, Firms: firms, Fen: won.Price}}
	return nil
}

// invites adds what an invitation states.
func (f Form) invites(n *purchasing.Notice, step purchasing.Step) {
	n.Step, n.Title, n.Need, n.Item, n.Channel, n.Budget, n.Term = step, f.Title, f.Need, f.Item, f.Channel, f.Budget, f.period()
	n.Ceiling, n.Renewal = f.Ceiling, f.RenewalText()
	if step != purchasing.Contracted && !f.Open.IsZero() && f.Channel != rules.SoleSource {
		n.Closes = f.Closes()
	}
	for _, lot := range f.Lots {
		n.Lots = append(n.Lots, purchasing.InvitedLot{Title: lot.Title, Need: lot.Need, Budget: lot.Budget, Ceiling: lot.Ceiling})
	}
}

// terms adds the rules of the evaluation, and to a correction what it changes. Contacts are left out: they name people.
func (d *discloser) terms(n *purchasing.Notice, p purchasing.Posting) error {
	posted, err := newNotice(p.Posted, p.Form, p.Before)
	if err != nil {
		return err
	}
	criteria := func(f Form) string {
		return strings.TrimPrefix(f.scoringNotice(posted.rule, posted.pack), scoringHeading)
	}
	was, f := d.invited, posted.form
	d.invited, n.Criteria = f, criteria(f)
	if scored(f.Channel) {
		n.Basis = purchasing.HighestScore
	} else if f.Channel != rules.SoleSource {
		n.Basis = purchasing.LowestPrice
	}
	if n.Step != purchasing.Amended {
		return nil
	}
	changes := blocks.Join(Field("原内容", f.ChangeWas), Field("更正内容", f.Change))
	for _, c := range []struct{ title, old, now string }{
		{"截止和开启时间", was.closingMoment(), f.closingMoment()},
		{"地点", oneLine(was.Place), oneLine(f.Place)},
		{"最高限价", was.ceilingText(), f.ceilingText()},
		{"评审办法", criteria(was), n.Criteria},
	} {
		if c.old != c.now {
			changes = blocks.Join(changes, Field(c.title+"原为", cmp.Or(c.old, none)), Field(c.title+"现为", cmp.Or(c.now, none)))
		}
	}
	n.Change = changes.String()
	return nil
}

// tenderers returns everybody who was recorded at the opening. A credit code may be known from the evaluation only.
func (f Form) tenderers() (all []purchasing.ConsortiumMember) {
	for _, b := range f.Bidders {
		firm := f.firmOf(Offer{Name: b.Name, Code: b.Code})
		for _, o := range f.Offers {
			if evaluated := f.firmOf(o); firm.Code == "" && evaluated.Name == firm.Name {
				firm = evaluated
			}
		}
		all = append(all, purchasing.ConsortiumMember{Name: firm.Name, Code: firm.Code})
	}
	return all
}

func (f Form) publicContract(n *purchasing.Notice, p purchasing.Posting) error {
	h, err := HistoryOf(p.Before)
	n.Contract = &purchasing.PublicContract{Number: oneLine(cmp.Or(f.Booked.Number, f.ContractNo)), Title: f.Title, Signed: f.signingDay(h), Term: f.period()}
	return err
}
