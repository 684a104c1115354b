package contracts

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/access/partial"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/rest"
)

// This file has the routes that list and show contracts. Each contract has a book (also called its ledger), the
// append-only list of entries that record its terms, acceptances of work and payments.

// ContractRow is a contract in the list.
type ContractRow struct {
	contracts.Summary
	Buyer string `json:"buyer"`
	Late  bool   `json:"late" doc:"whether something that was due is not done"`
}

type contractsInput struct {
	rest.Paging
	ContractFilter
}

// ContractFilter selects contracts.
type ContractFilter struct {
	Unit string `query:"unit" maxLength:"32" doc:"the code of a buyer or community, with everything below it"`
}

// ContractView is one contract with all its ledger entries.
type ContractView struct {
	ID          string                 `json:"id"`
	Terms       contracts.Terms        `json:"terms"`
	Channel     string                 `json:"channel" doc:"the method of purchase, in Chinese"`
	Buyer       string                 `json:"buyer"`
	Places      []ContractPlace        `json:"places" doc:"the communities that are served"`
	Total       int64                  `json:"total" doc:"price with supplements"`
	Stages      []contracts.Stage      `json:"stages"`
	Dues        []contracts.Due        `json:"dues" doc:"the things to be done, each with its last day"`
	Years       []ContractYear         `json:"years"`
	Bonds       []ContractDeposit      `json:"bonds"`
	Accounts    []ContractAccount      `json:"accounts" doc:"the accounts of the ledger; together they are always zero"`
	Lines       []ContractLine         `json:"lines" doc:"the newest first"`
	Settles     bool                   `json:"settles,omitempty" doc:"whether the contract is a grant whose expenses are not settled yet"`
	Back        int64                  `json:"back,omitempty" doc:"the amount in fen that was paid too much, and has to come back"`
	WrittenOff  int64                  `json:"written_off,omitempty" doc:"the amount in fen that was paid too much, and has been given up or passed on"`
	Accepted    int64                  `json:"accepted,omitempty" doc:"the value of the accepted work in fen, which with earned makes the final sum of a termination"`
	Earned      int64                  `json:"earned,omitempty" doc:"the amount in fen that a termination gets as earned unless it states another"`
	EarnedOpen  bool                   `json:"earned_open,omitempty" doc:"the terms do not settle earned, so a termination may state another sum"`
	FollowsCase bool                   `json:"follows_case,omitempty" doc:"whether the signing has registered the contract, and a correction of the case still changes it"`
	ClosesTasks bool                   `json:"closes_tasks,omitempty" doc:"an entry also answers the task of its case that waits for it"`
	Account     string                 `json:"account,omitempty" doc:"the payee's account of the last payment, for those who may pay"`
	Terminable  bool                   `json:"terminable,omitempty" doc:"whether the contract can be ended early"`
	Termination *contracts.Termination `json:"termination,omitempty" doc:"the terms on which the contract was ended early"`
	Freed       int64                  `json:"freed,omitempty" doc:"budget that the termination has given back"`
	Finished    bool                   `json:"finished"`
	Void        bool                   `json:"void,omitempty" doc:"whether the contract was registered by mistake"`
	Rejected    bool                   `json:"rejected,omitempty" doc:"whether the contract's reviewer has refused it, so that it cannot be paid"`
	Closed      bool                   `json:"closed,omitempty" doc:"whether the contract's case is archived, so that it takes no more entries"`
	Small       bool                   `json:"small,omitempty" doc:"whether the contract's case is a small purchase, so that it takes no supplement"`
	Unrecorded  bool                   `json:"unrecorded,omitempty" doc:"whether the contract's case has yet to record a correction"`
	Group       []string               `json:"group,omitempty" doc:"the group of the last acceptance, as a proposal for the next"`
	Head        string                 `json:"head" doc:"hash over everything that was written down (核对码)"`
	Broken      int                    `json:"broken,omitempty" doc:"the first entry that was changed in the database; 0: none"`
	May         ContractRights         `json:"may"`
	Today       string                 `json:"today"`
	Said        []string               `json:"said,omitempty" doc:"the communities' answers in the purchase about the part that is accepted now"`

	Missed []string `json:"missed,omitempty" doc:"the days that had passed when they were met or moved, in words"`

	Cautions []string `json:"cautions,omitempty" doc:"the warnings that other cases cause for the contract, in Chinese: a challenge or a complaint holds it or was upheld, or the contract that it renews has ended early"`

	AcceptedInCase []string `json:"accepted_in_case,omitempty" doc:"names of the milestones that passing the midterm review in its case will accept"`
	SettlesInCase  bool     `json:"settles_in_case,omitempty" doc:"the answer to the task 结算 of its case will enter the settlement"`
}

// ContractPlace is a community that is served.
type ContractPlace struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

// ContractYear is the budget of a year and what was paid of it.
type ContractYear struct {
	Year    int   `json:"year"`
	Granted int64 `json:"granted"`
	Paid    int64 `json:"paid"`
}

// ContractDeposit is a deposit that was given.
type ContractDeposit struct {
	contracts.Bond
	Title    string `json:"title"`
	Returned string `json:"returned,omitempty" doc:"the day; empty: it is held"`
	Kept     int64  `json:"kept,omitempty" doc:"the amount in fen that the buyer has kept after a breach"`
}

// ContractAccount is an account of the ledger.
type ContractAccount struct {
	Account contracts.Account `json:"account"`
	Title   string            `json:"title"`
	Fen     int64             `json:"fen"`
}

// ContractLine is one entry of the contract's ledger.
type ContractLine struct {
	Seq         int                 `json:"seq"`
	What        string              `json:"what"`
	Text        string              `json:"text"`
	By          string              `json:"by"`
	At          time.Time           `json:"at"`
	Moves       []contracts.Posting `json:"moves"`
	Agreement   bool                `json:"agreement,omitempty" doc:"whether the entry is the contract itself, a supplement to it, or another entry that is reviewed like them"`
	AlreadyPaid bool                `json:"already_paid,omitempty" doc:"whether the entry records money that finance had already paid, or reverses such an entry"`
	Backfilled  bool                `json:"backfilled,omitempty" doc:"whether the entry was made after its deadline with a day within it, and so counts as entered afterwards (事后补录)"`
	BankReturn  bool                `json:"bank_return,omitempty" doc:"whether the entry reports that the bank has sent a payment back (退票)"`
	Slip        bool                `json:"slip,omitempty" doc:"whether the session may download the bank's slip of the entry"`
	Returned    bool                `json:"returned,omitempty" doc:"whether the entry is a payment that the bank has sent back; it then counts as reversed"`
	Returnable  payments.Row        `json:"returnable,omitzero" doc:"the entry's row in the list of payments, if the session may report its return by the bank"`
	WriteOff    bool                `json:"write_off,omitempty" doc:"whether the entry gives up a debt, or passes it on"`
	Postpones   string              `json:"postpones,omitempty" doc:"the day of payment that the entry would postpone if its reviewer agreed, in words"`
	Undo        bool                `json:"undo,omitempty" doc:"whether the entry is a payment that can be taken back"`
	Reverse     bool                `json:"reverse,omitempty" doc:"the session may reverse it, whatever its kind"`
	Reversed    bool                `json:"reversed,omitempty" doc:"a later entry has reversed it"`
	Pending     bool                `json:"pending,omitempty" doc:"whether the entry awaits the review of a second person"`
	Demands     string              `json:"demands,omitempty" doc:"the reason for the entry's review: the way in which it is irregular or departs from the approved terms or, without a case, what a case would have required"`
	Review      bool                `json:"review,omitempty" doc:"the session may review it"`
	Warnings    []procedure.Finding `json:"warnings,omitempty" doc:"the doubts with which it was accepted"`
}

// ContractRights says which entries the session may add.
type ContractRights struct {
	Buy    bool `json:"buy" doc:"whether the caller may add every kind of entry"`
	Pay    bool `json:"pay,omitempty" doc:"whether the caller may add payments, repayments and refunds of deposits"`
	Serve  bool `json:"serve" doc:"whether the caller may add records of service"`
	Review bool `json:"review,omitempty" doc:"the review of budget that somebody else has added"`

	Renumber bool `json:"renumber,omitempty" doc:"whether the caller may correct the contract's number, also after archiving"`
}

// ServiceRecordRoles are the roles that record the services performed under a contract.
var ServiceRecordRoles = []procedure.Role{procedure.StreetOffice, procedure.CommunityDirector}

// canSeeAnyUnit reports whether the user's scope or own post in a finance office covers one of the unit codes. The
// finance department covers its district. Other permissions for only some procedures do not count.
func (s *Service) canSeeAnyUnit(ctx context.Context, codes []string, units map[string]record.Unit) bool {
	var financed []string
	for _, post := range access.From(ctx).Usable() {
		if slices.Contains(procedure.FinanceRoles(), post.Role) {
			financed = append(financed, units[post.Unit].Path)
		}
		if post.Role == procedure.PurchaseOffice {
			financed = append(financed, units[access.DistrictOf(post.Unit, units)].Path)
		}
	}
	return slices.ContainsFunc(codes, func(code string) bool {
		return access.IsBelowAny(units[code].Path, financed) ||
			slices.ContainsFunc(access.From(ctx).Scope, func(g record.Grant) bool {
				return len(g.Kinds) == 0 && (g.Everything || access.IsBelowAny(units[code].Path, g.Paths))
			})
	})
}

// representsAnyUnit reports whether the user is the deputy, in all procedures, of somebody who sees the contracts of
// one of the unit codes.
func representsAnyUnit(ctx context.Context, codes []string, units map[string]record.Unit) bool {
	return slices.ContainsFunc(access.From(ctx).Seats(""), func(seat access.Seat) bool {
		if seat.Actor.For == "" {
			return false
		}
		paths := access.WidenGrant(record.Grant{}, seat.Post, units).Paths
		if slices.Contains(procedure.FinanceRoles(), seat.Post.Role) {
			paths = append(paths, units[seat.Post.Unit].Path)
		}
		return slices.ContainsFunc(codes, func(code string) bool { return access.IsBelowAny(units[code].Path, paths) })
	})
}

// canSeeContract reports whether the user sees a contract. A deputy sees those that are not finished or await a
// review, and those in which he has made an entry.
func (s *Service) canSeeContract(ctx context.Context, b *contracts.Book, units map[string]record.Unit) bool {
	about := append([]string{b.Unit}, b.Communities...)
	if s.canSeeAnyUnit(ctx, about, units) {
		return true
	}

	isOwn := func(e contracts.Entry) bool { return e.By.User == access.From(ctx).User.ID }
	return representsAnyUnit(ctx, about, units) && (hasWorkLeft(b.Summary("")) || slices.ContainsFunc(b.Entries, isOwn))
}

// canSeeSummary reports whether the user sees a contract in lists.
func (s *Service) canSeeSummary(ctx context.Context, c contracts.Summary, units map[string]record.Unit) bool {
	about := append([]string{c.Unit}, c.Communities...)
	return s.canSeeAnyUnit(ctx, about, units) || (hasWorkLeft(c) && representsAnyUnit(ctx, about, units))
}

func hasWorkLeft(c contracts.Summary) bool { return !c.Finished || c.Review }

// isAnyWithin reports whether one of the unit codes is top or lies below it. It is true if top is empty.
func isAnyWithin(units map[string]record.Unit, codes []string, top string) bool {
	return top == "" || slices.ContainsFunc(codes, func(code string) bool {
		return access.IsBelowAny(units[code].Path, []string{units[top].Path})
	})
}

// visibleContracts returns the contracts whose buyer or served communities the user may see. If unit is not empty, the
// buyer or one of the communities must also be that unit or lie below it.
func (s *Service) visibleContracts(ctx context.Context, unit string) ([]ContractRow, error) {
	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return nil, err
	}

	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	rows := []ContractRow{}
	hasPassed := func(day calendar.Date) bool { return !day.IsZero() && day.String() < s.Clock.Today() }
	for _, c := range all {
		about := append([]string{c.Unit}, c.Communities...)
		if !s.canSeeSummary(ctx, c, units) || !isAnyWithin(units, about, unit) {
			continue
		}
		if c, err = s.applyHoldsToSummary(ctx, c); err != nil {
			return nil, err
		}
		row := ContractRow{Summary: c, Buyer: units[c.Unit].Name}
		row.Late = hasPassed(c.PayBy) || hasPassed(c.BondBy)
		if !row.Late && hasPassed(cmp.Or(c.AcceptBy, c.WorkBy)) {
			accepting, err := s.findAcceptanceInTime(ctx, c.Case)
			if err != nil {
				return nil, err
			}
			isSettling, err := s.isBeingSettled(ctx, c.Case)
			if err != nil {
				return nil, err
			}
			row.Late = accepting == nil && !isSettling
		}
		rows = append(rows, row)
	}

	return rows, nil
}

func (s *Service) listContracts(
	ctx context.Context, in *contractsInput,
) (*rest.Reply[partial.Page[ContractRow]], error) {
	rows, err := s.visibleContracts(ctx, in.Unit)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(rows, func(r ContractRow) bool { return r.ID == in.After })
	if in.After != "" {
		rows = rows[at+1:]
	}
	page := record.Page[ContractRow]{Items: rows[:min(in.Limit, len(rows))]}
	if len(rows) > in.Limit {
		page.Next = rows[in.Limit-1].ID
	}
	return rest.Answer(partial.Page[ContractRow]{Page: page, View: s.describeView(ctx, in.Unit)}), nil
}

// describeView says whether the session sees only some of the contracts of a unit, or without one, of its own area.
func (s *Service) describeView(ctx context.Context, unit string) partial.View {
	return partial.Describe(ctx, "合同", unit, func(area string) bool {
		return s.canSeeAnyUnit(ctx, []string{area}, access.From(ctx).Units())
	})
}

// VisibleContract is a contract that the session sees, with the actors as which it may write each kind of entry.
type VisibleContract struct {
	ID                                      string
	Book                                    *contracts.Book
	Units                                   map[string]record.Unit
	buyer, payer, serviceRecorder, reviewer procedure.Actor
	may                                     ContractRights

	kase        record.Case // zero: it has none
	closesTasks bool        // see Service.closesTasks
}

// canRecordService reports whether the session may write and reverse the service records of a community.
func (h VisibleContract) canRecordService(community string) bool {
	return h.may.Buy ||
		(h.may.Serve && access.IsBelowAny(h.Units[community].Path, []string{h.Units[h.serviceRecorder.Unit].Path}))
}

// LoadContract reads a contract with the session's rights to it. A contract that the session may not see is not found.
func (s *Service) LoadContract(ctx context.Context, id string) (h VisibleContract, err error) {
	h.ID = id
	if h.Book, err = s.Contracts.Contract(ctx, id); err != nil {
		return h, err
	}
	if h.Units, err = s.Access.Units(ctx); err != nil {
		return h, err
	}
	if !s.canSeeContract(ctx, h.Book, h.Units) {
		return h, procedure.Errorf(procedure.NotFound, contracts.CodeNone, "未找到该合同。")
	}
	if h.kase, err = s.loadContractCase(ctx, h.Book); err != nil {
		return h, err
	}
	if h.Book, err = s.applyHolds(ctx, h.Book, h.kase); err != nil {
		return h, err
	}
	if h.closesTasks, err = s.closesTasks(ctx, h.kase); err != nil {
		return h, err
	}

	seats := access.From(ctx).Seats("") // a delegation that is limited to some procedures does not cover contracts
	h.buyer, h.may.Buy = access.FindVoteActor(seats, access.Buyers, h.Book.Unit, h.Units)
	h.reviewer, h.may.Review = access.FindVoteActor(seats, budgetReviewerRoles, h.Book.Unit, h.Units)
	h.payer, h.may.Pay = findPayer(seats, h.Book.Unit, h.Units)

	h.serviceRecorder, h.may.Serve = h.buyer, h.may.Buy
	for _, community := range h.Book.Communities {
		if !h.may.Serve {
			h.serviceRecorder, h.may.Serve = access.FindVoteActor(seats, ServiceRecordRoles, community, h.Units)
		}
	}

	return h, nil
}

// findPayer returns the actor as which somebody with some seats enters the payments of a buyer, and whether he may.
func findPayer(seats []access.Seat, buyer string, units map[string]record.Unit) (procedure.Actor, bool) {
	if by, may := access.FindVoteActor(seats, access.Buyers, buyer, units); may {
		return by, true
	}
	street := record.Tree(units).Successor(buyer)
	return access.FindVoteActor(seats, []procedure.Role{procedure.StreetCashier}, street, units)
}

// getContract returns the page of a visible contract, with what its case adds and what the user may do to each entry.
func (s *Service) getContract(ctx context.Context, in *rest.IDPath) (*rest.Reply[ContractView], error) {
	h, err := s.LoadContract(ctx, in.ID)
	if err != nil {
		return nil, err
	}

	limits, err := s.loadLimits(ctx, h.Book.Unit, h.Book.Case)
	if err != nil {
		return nil, err
	}

	v := s.contractView(h, limits)
	if b := h.Book; b.Case != "" && b.Channel != rules.Grant && !b.Void && v.Termination == nil {
		cancelled, err := s.isCancelledInCase(ctx, h)
		if err != nil {
			return nil, err
		}
		if cancelled { // nothing else is due under it
			v.Terminable, v.Dues = true, []contracts.Due{
				{Day: calendar.DateOf(s.Clock.Now()).String(), What: cancelledText(b)},
			}
		}
	}

	if isSettling, err := s.isBeingSettled(ctx, h.Book.Case); err != nil {
		return nil, err
	} else if isSettling {
		v.Dues = slices.DeleteFunc(v.Dues, func(d contracts.Due) bool { return d.Work })
	}
	if err := s.excuseAcceptances(ctx, h.Book.Case, v.Dues); err != nil {
		return nil, err
	}
	if err := s.addCaseState(ctx, h, &v); err != nil {
		return nil, err
	}
	v.May.Renumber = h.may.Buy && !h.Book.Void
	if v.Cautions, err = s.listCautions(ctx, h); err != nil {
		return nil, err
	}
	if err := s.addLineActions(ctx, h, &v); err != nil {
		return nil, err
	}
	if err := s.warnOfDepartures(ctx, h, &v); err != nil {
		return nil, err
	}

	v.Said, err = s.communityFeedback(ctx, h)
	return rest.Answer(v), err
}

// ledgerAccounts are the accounts in the order in which the contract's page shows them.
var ledgerAccounts = []contracts.Account{
	contracts.Funds, contracts.Granted, contracts.Open, contracts.Owed, contracts.Claim, contracts.Paid, contracts.Held,
	contracts.Given, contracts.Forfeit,
}

// contractView builds a contract's page from its book alone.
func (s *Service) contractView(h VisibleContract, l contracts.Limits) ContractView {
	book := h.Book
	place := func(code string) string { return h.Units[code].Name }
	if book.Void {
		h.may = ContractRights{}
	}

	view := ContractView{
		ID:          h.ID,
		Terms:       book.Terms,
		Channel:     book.Channel.Label(),
		Buyer:       place(book.Unit),
		Places:      []ContractPlace{},
		Total:       book.Summary(h.ID).Price,
		Stages:      book.Stages,
		Dues:        book.Dues(calendar.DateOf(s.Clock.Now()), l),
		Years:       []ContractYear{},
		Bonds:       []ContractDeposit{},
		Lines:       []ContractLine{},
		Settles:     book.Unsettled(),
		Back:        book.Overpayment(),
		Finished:    book.Finished(),
		Void:        book.Void,
		Head:        book.Head,
		Broken:      book.Broken,
		May:         h.may,
		Today:       s.Clock.Today(),
		Terminable:  book.Terminable(),
		Termination: book.Termination(),
		Freed:       book.FreedBudget(),
		Rejected:    book.Rejected(),
		WrittenOff:  book.WrittenOff(),
		Accepted:    book.AcceptedValue(),
		FollowsCase: book.FollowsCase(),
		Missed:      book.DescribeMissed(),
	}

	earned, isExact := book.EarnedAdvance()
	view.Earned, view.EarnedOpen = earned, !isExact
	if h.may.Pay {
		view.Account = book.LastAccount()
	}

	unrecovered := book.FindUnrecoveredAdvances()
	for _, code := range book.Communities {
		view.Places = append(view.Places, ContractPlace{code, place(code)})
	}

	for _, f := range book.Funds {
		if !slices.ContainsFunc(view.Years, func(y ContractYear) bool { return y.Year == f.Year }) {
			view.Years = append(view.Years, ContractYear{
				Year:    f.Year,
				Granted: book.FundsOf(f.Year),
				Paid:    book.DrawnFrom(f.Year),
			})
		}
	}

	slices.SortFunc(view.Years, func(a, b ContractYear) int { return a.Year - b.Year })
	for _, bond := range book.Bonds {
		view.Bonds = append(view.Bonds, ContractDeposit{
			Bond:     bond,
			Title:    bond.Kind.Title(),
			Returned: book.Returned(bond.Kind).String(),
			Kept:     book.Refund(bond.Kind).Kept,
		})
	}

	for _, a := range ledgerAccounts {
		view.Accounts = append(view.Accounts, ContractAccount{Account: a, Title: a.Title(), Fen: book.Balances[a]})
	}

	for _, e := range slices.Backward(book.Entries) {
		line := ContractLine{
			Seq:       e.Seq,
			What:      book.EntryTitle(e),
			Text:      book.DescribeEntry(e, place),
			By:        e.By.Title(),
			At:        e.At,
			Moves:     []contracts.Posting{},
			Agreement: book.IsAgreement(e.Seq),
			Reversed:  book.Undone(e.Seq),
			Pending:   book.AwaitsReview(e.Seq) && !book.Void,
			Demands:   e.Demands,
			Warnings:  slices.Concat(e.Warnings, book.FindPaidOnHold(e)),
		}

		line.WriteOff = e.WriteOff != nil
		line.BankReturn, line.Returned = e.BankReturn != nil, book.IsReturned(e.Seq)
		line.AlreadyPaid, line.Backfilled = book.ConcernsAlreadyPaid(e.Seq), e.Backfilled
		line.Postpones = book.DescribePostponement(e.Seq)
		for _, u := range unrecovered {
			if u.Seq == e.Seq {
				text := u.Text + "。应当扣回的，请冲销本次验收，按全额重新验收"
				line.Warnings = append(slices.Clip(line.Warnings), procedure.Finding{
					Level:   procedure.Warn,
					Code:    contracts.CodeAbove,
					Message: text,
				})
			}
		}

		if e.Acceptance != nil && view.Group == nil {
			view.Group = e.Acceptance.Group
		}
		for _, p := range book.Postings {
			if p.Seq == e.Seq {
				line.Moves = append(line.Moves, p)
			}
		}

		view.Lines = append(view.Lines, line)
	}

	return view
}

// addLineActions marks the entries in v.Lines that the user may reverse, report as returned or review, and
// refreshes Demands (see recheckReview) if pending.
func (s *Service) addLineActions(ctx context.Context, h VisibleContract, v *ContractView) (err error) {
	rows := h.Book.ListPayments(h.ID)
	for i := range v.Lines {
		line := &v.Lines[i]
		e := h.Book.Entries[line.Seq-1]
		if h.may.Pay && h.Book.Returnable(e.Seq) {
			isOwn := func(row payments.Row) bool { return row.ID == contracts.PaymentID(h.ID, e.Seq) }
			line.Returnable = slicex.First(rows, isOwn)
		}
		if line.Slip, err = s.mayReadSlip(ctx, h, e.Seq); err != nil {
			return err
		}

		isSealed := v.Closed || h.Book.IsSealedAgainst(contracts.Entry{Undo: &contracts.Undo{Seq: e.Seq}})
		undoable := h.Book.Undoable(line.Seq) && !isSealed
		line.Undo = undoable && (e.Payment != nil || e.Return != nil)
		isBuyerOrPayer := v.May.Buy || (v.May.Pay && e.IsOfPayer())

		line.Reverse = undoable && (isBuyerOrPayer || (e.Work != nil && h.canRecordService(e.Work.Community)))
		if undoable && isClosedSmall(h.kase, h.closesTasks) {
			if _, line.Reverse, err = s.findReverser(ctx, h, line.Seq); err != nil {
				return err
			}
		}

		if !line.Pending || (v.Closed && line.Postpones == "") {
			continue
		}
		by, may, err := s.reviewActor(ctx, h, line.Seq)
		if err != nil {
			return err
		}

		line.Review = may && !h.Book.IsAuthor(line.Seq, by)
		current, err := s.recheckReview(ctx, h, contracts.Review{Seq: line.Seq})
		if err != nil {
			return err
		}

		line.Demands = cmp.Or(current, line.Demands)
	}
	return nil
}
