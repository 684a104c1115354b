package contracts

import (
	"cmp"
	"context"
	"slices"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/server/rest"
)

// This file has the routes that register a contract and add entries to its book (or ledger), the append-only record
// of the work that was done, accepted and paid for.

// ContractEntry is a request to add an entry to a contract's ledger. Exactly one of the pointers is set.
type ContractEntry struct {
	Work       *contracts.Work       `json:"work,omitempty"`
	Acceptance *contracts.Acceptance `json:"acceptance,omitempty"`
	Payment    *contracts.Payment    `json:"payment,omitempty"`
	Undo       *contracts.Undo       `json:"undo,omitempty"`
	Void       *contracts.Void       `json:"void,omitempty"`
	Supplement *contracts.Supplement `json:"supplement,omitempty"`
	Change     *contracts.Change     `json:"change,omitempty"`
	Fund       *contracts.Fund       `json:"fund,omitempty"`
	Refund     *contracts.Refund     `json:"refund,omitempty"`
	Settlement *contracts.Settlement `json:"settlement,omitempty"`
	Return     *contracts.Return     `json:"return,omitempty"`

	Termination *contracts.Termination `json:"termination,omitempty"`
	Review      *contracts.Review      `json:"review,omitempty"`
	Reduction   *contracts.Reduction   `json:"reduction,omitempty"`
	WriteOff    *contracts.WriteOff    `json:"write_off,omitempty"`
	Renumbering *contracts.Renumbering `json:"renumbering,omitempty"`

	AlreadyPaid *contracts.Payment `json:"already_paid,omitempty" doc:"money that finance has paid although it would be refused as a payment. It counts as paid, is listed for auditors, and bars further payments until the head has reviewed it"`

	bankReturn *contracts.BankReturn // reported through the route for all payments
}

func (e ContractEntry) countSetFields() (n int) {
	for _, there := range []bool{
		e.Work != nil,
		e.Acceptance != nil,
		e.Payment != nil,
		e.Undo != nil,
		e.Void != nil,
		e.Supplement != nil,
		e.Change != nil,
		e.Fund != nil,
		e.Refund != nil,
		e.Settlement != nil,
		e.Return != nil,
		e.Termination != nil,
		e.Review != nil,
		e.Reduction != nil,
		e.WriteOff != nil,
		e.Renumbering != nil,
		e.AlreadyPaid != nil,
		e.bankReturn != nil,
	} {
		if there {
			n++
		}
	}
	return n
}

var errNotBuying = procedure.Errorf(procedure.Forbidden, "contract.forbidden",
	"仅购买服务的街道可登记合同、验收和支付；出纳可登记支付，社区可填写服务记录。请切换到相应的岗位。")

// periodEnd returns the last day of a period of n units that is counted from day.
func (s *Service) periodEnd(
	ctx context.Context,
	day calendar.Date,
	n int,
	unit calendar.Unit,
) (calendar.Date, error) {
	if !day.Valid() {
		return calendar.Date{}, procedure.Invalidf(contracts.CodeDay, "请填写日期。")
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return calendar.Date{}, err
	}
	due, err := cal.Deadline(day.Start(), calendar.Within(calendar.Period{N: n, Unit: unit}), nil)
	return due.Day, err
}

// loadLimits returns the limits on a unit's contract: those that its case was filed with, or without a case those in
// force in the district.
func (s *Service) loadLimits(ctx context.Context, unit, number string) (contracts.Limits, error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return contracts.Limits{}, err
	}

	buyer, err := s.Cases.FilerIn(ctx, access.DistrictOf(unit, units), procedure.Actor{Unit: unit})
	if err != nil {
		return contracts.Limits{}, err
	}

	var filed procedure.Filing
	if number != "" {
		if filed, err = s.Cases.Filed(ctx, number); err != nil {
			return contracts.Limits{}, err
		}
	}

	return contracts.LoadLimits(filed.WithFallback(buyer))
}

// requestKey returns a digest of the request's user and idempotency key, so that a repeated request writes
// its entry only once.
func requestKey(ctx context.Context) string {
	call := rest.CallOf(ctx)
	return idempotency.Digest(call.User, call.Key)
}

// appendEntry stamps e with actor and time and, unless it has one, the request's key. It appends it to book id, and
// returns the book. of.Unit and of.Case pick the limits.
func (s *Service) appendEntry(
	ctx context.Context, id string, by procedure.Actor, of contracts.Terms, e contracts.Entry,
) (*contracts.Book, error) {
	limits, err := s.loadLimits(ctx, of.Unit, of.Case)
	if err != nil {
		return nil, err
	}
	cal, err := s.Reader.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	e.DaysOff = e.FindDaysOff(of, cal)
	e.AcceptBy = e.FindAcceptanceDays(of, limits, cal)
	e.Key = cmp.Or(e.Key, requestKey(ctx))
	e.By = by
	e.At = s.Clock.Now()
	return s.Contracts.WriteContract(ctx, id, e, limits, calendar.DateOf(s.Clock.Now()))
}

// newContractID derives the id of a book from what identifies its registration.
func newContractID(by, key any) string {
	const length = 16 // short enough for an address
	return idempotency.Digest("contract", by, key)[:length]
}

// streetOfTerms returns the street that a new contract belongs to: that of its purchase, or else of
// its first community.
func (s *Service) streetOfTerms(
	ctx context.Context,
	terms contracts.Terms,
	units map[string]record.Unit,
) string {
	if kase, err := s.Access.VisibleCase(ctx, terms.Case); err == nil {
		return buyerOf(ctx, kase)
	}
	if len(terms.Communities) > 0 {
		return units[terms.Communities[0]].Parent
	}
	return ""
}

// registerContract checks a new contract's terms, creates its book, notifies any reviewers, and returns
// the contract's page.
func (s *Service) registerContract(
	ctx context.Context, in *rest.Body[contracts.Terms],
) (*rest.Reply[ContractView], error) {
	return claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (*rest.Reply[ContractView], error) {
		return s.attemptRegistration(ctx, in)
	})
}

// attemptRegistration is one attempt of registerContract: it checks the user's right and the terms, creates the book
// and notifies any reviewers. It calls purchases.ClaimPurchases, so that concurrent purchases of the buyer are checked
// one after another.
func (s *Service) attemptRegistration(
	ctx context.Context, in *rest.Body[contracts.Terms],
) (*rest.Reply[ContractView], error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return nil, err
	}

	terms := in.Body
	by, may := access.Buyer(access.From(ctx), s.streetOfTerms(ctx, terms, units))
	if !may {
		return nil, errNotBuying
	}

	terms.Unit, terms.Provider = by.Unit, terms.Provider.Normalized()
	for i := range terms.Milestones {
		terms.Milestones[i].SetOff = 0
	}
	if units[by.Unit].Disabled && terms.Case == "" { // a case that runs on after a merger still needs its contract
		return nil, procedure.Invalidf(contracts.CodeTerms, "%s已停用，无法登记合同。", units[by.Unit].Name)
	}

	for i, code := range terms.Communities {
		u := units[code]
		if u.Level != procedure.Community || u.District != access.DistrictOf(by.Unit, units) ||
			slices.Contains(terms.Communities[:i], code) {
			return nil, procedure.Invalidf(contracts.CodeTerms, "编码 %.32s 不属于本区的社区，或重复填写。", code)
		}
		if terms.Case == "" && units[code].Parent != by.Unit { // a case has settled its communities
			return nil, procedure.Invalidf(contracts.CodeTerms,
				"%s不属于%s。请仅选择本街道的社区，其他社区由其所属街道登记。", units[code].Name, units[by.Unit].Name)
		}
	}

	if terms.Provider.Code == "" { // only the signing may leave it out
		return nil, procedure.Invalidf(contracts.CodeTerms, "请对照登记证书，填写承接单位的统一社会信用代码。")
	}
	call := rest.CallOf(ctx)
	id := newContractID(call.User, call.Key)
	if err := s.openBook(ctx, id, by, contracts.Entry{Agreed: &terms, Pending: terms.Case == ""}); err != nil {
		return nil, err
	}

	if kase, err := s.Access.VisibleCase(ctx, terms.Case); err == nil && kase.Kind == purchases.Small {
		s.closeSettledTask(ctx, kase) // the book may have another day for a payment than the task
	}
	return s.getContract(ctx, &rest.IDPath{ID: id})
}

// openBook checks the terms in entry against their case or the purchase limits, creates the book id, and notifies any
// reviewers. Call it within claims.WithClaims.
func (s *Service) openBook(ctx context.Context, id string, by procedure.Actor, entry contracts.Entry) error {
	terms := entry.Agreed
	limits, err := s.loadLimits(ctx, terms.Unit, terms.Case)
	if err != nil {
		return err
	}
	if err := purchases.ClaimPurchases(ctx, terms.Unit); err != nil {
		return err
	}

	replaced := ""
	if terms.Case != "" && !entry.FromSigning {
		if replaced, err = s.findBookAwaitingCode(ctx, terms.Case); err != nil {
			return err
		}
	}

	if terms.Case != "" {
		err = s.checkTermsAgainstCase(ctx, id, replaced, &entry)
	} else {
		err = s.checkTermsWithoutCase(ctx, id, &entry, procedure.Filer{
			Actor:    by,
			District: access.DistrictOf(by.Unit, access.From(ctx).Units()),
		}, limits)
	}

	if err != nil {
		return err
	}
	if err := s.warnOfProviderCode(ctx, &entry); err != nil {
		return err
	}

	doubts, err := terms.ProviderDoubts(ctx, s.Contracts)
	if err != nil {
		return err
	}
	entry.Warnings = append(entry.Warnings, doubts...)

	terms.Bonds = slices.Clone(terms.Bonds)
	for i := range terms.Bonds {
		if terms.Bonds[i].Kind != contracts.BidBond {
			continue
		}
		if terms.Bonds[i].Due, err = s.periodEnd(ctx, terms.Signed, limits.BondReturn, calendar.Workday); err != nil {
			return err
		}
	}

	if replaced != "" {
		if _, _, err := new(contracts.Book).Add(entry, limits, calendar.DateOf(s.Clock.Now())); err != nil {
			return err
		}
		other, err := s.findContractByNumber(ctx, record.Case{Number: terms.Case, Unit: terms.Unit}, terms.Number)
		if err != nil {
			return err
		} else if other != nil {
			return procedure.Conflictf(contracts.CodeNumber, "编号为 %.60s 的合同已登记。", other.Number)
		}
		err = s.voidForReplacement(ctx, replaced, *terms, "经办人补填统一社会信用代码后，已重新登记本合同。")
		if err != nil {
			return err
		}
	}

	if entry.Kept, err = s.findKeptDays(ctx, *terms); err != nil {
		return err
	}
	_, err = s.appendEntry(ctx, id, by, *terms, entry)
	return err
}

func (s *Service) writeContract(
	ctx context.Context, in *rest.IDBody[ContractEntry],
) (*rest.Reply[ContractView], error) {
	return s.writeEntry(ctx, in.ID, in.Body)
}

// writeEntry adds an entry to a contract's book (see attemptEntry), serialised with other writes to the
// buyer's purchases.
func (s *Service) writeEntry(
	ctx context.Context,
	id string,
	request ContractEntry,
) (*rest.Reply[ContractView], error) {
	h, err := s.LoadContract(ctx, id)
	if err != nil {
		return nil, err
	}
	return claims.WithClaims(ctx, s.Cases.Reader, func(ctx context.Context) (*rest.Reply[ContractView], error) {
		if err := purchases.ClaimPurchases(ctx, h.Book.Unit); err != nil {
			return nil, err
		}
		return s.attemptEntry(ctx, id, request)
	})
}

// attemptEntry checks the user's right and the entry, computes its payment deadline, appends it, requests any review or
// amendment that it needs, and closes the task that has waited for it. It is one attempt of writeEntry.
func (s *Service) attemptEntry(
	ctx context.Context, id string, request ContractEntry,
) (*rest.Reply[ContractView], error) {
	contract, err := s.LoadContract(ctx, id)
	if err != nil {
		return nil, err
	}
	entry := request.toEntry(requestKey(ctx))

	by, err := s.findEntryActor(ctx, contract, entry)
	if err != nil {
		return nil, err
	}
	if request.countSetFields() != 1 {
		return nil, procedure.Invalidf(contracts.CodeEntry, "每次仅可登记一项内容。")
	}
	work := contract.Book.Subject(entry).Work
	if work != nil && by == contract.serviceRecorder && !contract.canRecordService(work.Community) {
		return nil, procedure.Invalidf(contracts.CodeEntry, "仅可填写、冲销本社区的服务记录。")
	}
	if err := s.checkAndCompleteEntry(ctx, contract, request, &entry); err != nil {
		return nil, err
	}

	if err := s.reverseReplaced(ctx, contract, entry); err != nil {
		return nil, err
	}
	if entry.Told, err = s.findSuperiorsToTell(ctx, contract.Book, by); err != nil {
		return nil, err
	}
	entry.Holds = contract.Book.Holds()
	book, err := s.appendEntry(ctx, id, by, contract.Book.Terms, entry)
	if err != nil {
		return nil, err
	}

	if err := s.requestFollowUp(ctx, contract.kase.Kind, book, entry.Key); err != nil {
		return nil, err
	}
	s.closeSettledTask(ctx, contract.kase)
	if request.Review != nil && contract.closesTasks { // the reviewer holds none of the case's tasks
		s.Cases.EndReadyTasks(ctx, contract.kase.Number)
	}
	return s.getContract(ctx, &rest.IDPath{ID: id})
}

// toEntry returns the ledger entry that the request asks for. The two share what their pointers refer to.
func (e ContractEntry) toEntry(key string) contracts.Entry {
	return contracts.Entry{
		Key:         key,
		Work:        e.Work,
		Acceptance:  e.Acceptance,
		Payment:     cmp.Or(e.Payment, e.AlreadyPaid),
		Undo:        e.Undo,
		Void:        e.Void,
		Supplement:  e.Supplement,
		Change:      e.Change,
		Fund:        e.Fund,
		Refund:      e.Refund,
		Settlement:  e.Settlement,
		Return:      e.Return,
		Termination: e.Termination,
		Review:      e.Review,
		Reduction:   e.Reduction,
		WriteOff:    e.WriteOff,
		BankReturn:  e.bankReturn,
		Renumbering: e.Renumbering,
		AlreadyPaid: e.AlreadyPaid != nil,
	}
}

// findEntryActor returns the actor as whom the session makes an entry, or an error if it has no right to make it.
func (s *Service) findEntryActor(
	ctx context.Context, contract VisibleContract, entry contracts.Entry,
) (by procedure.Actor, err error) {
	var may bool
	switch subject := contract.Book.Subject(entry); {
	case entry.Undo != nil && isClosedSmall(contract.kase, contract.closesTasks) &&
		contract.Book.HasEntry(entry.Undo.Seq):
		if by, may, err = s.findReverser(ctx, contract, entry.Undo.Seq); err != nil {
			return by, err
		}
		if !may {
			return by, procedure.Errorf(procedure.Forbidden, contracts.CodeSecond,
				"办件 %s 已办结，请街道负责人或区政府办冲销该笔记录，再由经办人重新登记。", contract.kase.Number)
		}
	case subject.Work != nil:
		by, may = contract.serviceRecorder, contract.may.Serve
	case subject.IsOfPayer():
		by, may = contract.payer, contract.may.Pay
	case entry.Review != nil:
		if by, may, err = s.reviewActor(ctx, contract, entry.Review.Seq); err != nil {
			return by, err
		}
		if !may && contract.Book.IsAgreement(entry.Review.Seq) {
			return by, procedure.Errorf(procedure.Forbidden, errNotBuying.Code, "您无权复核本合同：%s。",
				contracts.Confirmers)
		}
		if !may && contract.Book.NeedsHead(entry.Review.Seq) {
			return by, procedure.Errorf(procedure.Forbidden, errNotBuying.Code,
				"退票、核销、转追偿和延后付款期限，由街道负责人或区政府办复核。")
		}
	default:
		by, may = contract.buyer, contract.may.Buy
	}

	if !may {
		return by, errNotBuying
	}
	return by, nil
}

// checkAndCompleteEntry checks an entry against the contract, its case and the rules, and fills in what the server
// derives.
func (s *Service) checkAndCompleteEntry(
	ctx context.Context, contract VisibleContract, request ContractEntry, entry *contracts.Entry,
) error {
	if request.Renumbering != nil {
		return s.checkRenumbering(ctx, contract, entry)
	}
	if request.Void == nil {
		if err := s.requireCurrentTerms(ctx, contract.Book, contract.kase); err != nil {
			return err
		}
	}
	if err := s.checkEntryAgainstCase(ctx, contract, entry); err != nil {
		return err
	}

	if request.Review != nil {
		if err := s.checkReviewEntry(ctx, contract, *request.Review, entry); err != nil {
			return err
		}
	}
	if entry.BankReturn != nil && !isRepeatedEntry(contract.Book, *entry) {
		if _, err := s.Cases.UsableFiles(ctx, []string{entry.BankReturn.Slip}); err != nil {
			return err
		}
	}
	if request.Acceptance != nil {
		if err := s.addCommunityOpinions(ctx, contract, entry); err != nil {
			return err
		}
	}

	if err := s.checkSettlement(ctx, contract, entry); err != nil {
		return err
	}
	if err := s.setPayDay(ctx, contract.Book, contract.kase.Kind, *entry); err != nil {
		return err
	}
	if err := s.checkAgainstSmallPurchases(ctx, contract, entry); err != nil {
		return err
	}
	if err := s.checkSupplementWithoutCase(ctx, contract, entry); err != nil {
		return err
	}
	if err := s.checkContractInForce(ctx, contract, request); err != nil {
		return err
	}
	if err := s.checkPaymentAgainstHolds(ctx, contract, request, entry); err != nil {
		return err
	}
	if err := s.requestReviewOfDepartures(ctx, contract.kase, contract.Book, entry); err != nil {
		return err
	}
	if entry.Payment == nil {
		return nil
	}
	if err := s.doubtInvoice(ctx, contract.Book, entry); err != nil {
		return err
	}
	return s.doubtApproval(ctx, contract, entry)
}

// checkReviewEntry requires a second person for a review, checks the reviewed entry again, and sets entry.Demands.
func (s *Service) checkReviewEntry(
	ctx context.Context, contract VisibleContract, review contracts.Review, entry *contracts.Entry,
) (err error) {
	if err := s.requireSecondPerson(ctx, contract.Book, review); err != nil {
		return err
	}
	entry.Demands, err = s.recheckReview(ctx, contract, review)
	return err
}

// requestFollowUp opens the amendment task that the entry with the request key needs in the contract's case, if any.
// A supplement is published although it awaits its review, because it has been signed. b must contain that entry.
func (s *Service) requestFollowUp(
	ctx context.Context,
	kind procedure.Kind,
	b *contracts.Book,
	key string,
) error {
	e := b.Entries[slices.IndexFunc(b.Entries, func(e contracts.Entry) bool { return e.Key == key })]
	switch {
	case e.WriteOff != nil: // it counts only after its review
		return nil
	case e.Undo != nil && b.Subject(e).IsAmendment():
		return s.openChangeRevocation(ctx, kind, b, e.By)
	case e.Restates:
		return s.openAmendment(ctx, b.Case, purchases.RestatementStage, e.By)
	case e.Termination != nil && e.Termination.Ground != contracts.Annulled && b.Case != "":
		return s.openAmendment(ctx, b.Case, purchases.TerminationStage, e.By)
	case e.IsAmendment() && b.Case != "":
		return s.openAmendment(ctx, b.Case, purchases.ChangeStage, e.By)
	}
	return nil
}

type scheduleInput struct {
	RawBody huma.MultipartFormFiles[struct {
		File    huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Answers string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
	}]
}

// scheduleTemplate returns an empty workbook for the milestones of a contract.
func (s *Service) scheduleTemplate(context.Context, *rest.None) (*rest.Stream, error) {
	content, err := contracts.Template()
	if err != nil {
		return nil, err
	}
	return rest.File("合同节点表.xlsx", rest.XLSX, content), nil
}

// readSchedule parses an uploaded table of milestones, and returns them with suggested corrections. It does not store
// the milestones. If the table has no errors or open questions, it saves the meanings of the columns at once, because
// the page copies the milestones into its form without a further request.
func (s *Service) readSchedule(
	ctx context.Context,
	in *scheduleInput,
) (*rest.Reply[contracts.Schedule], error) {
	form := in.RawBody.Data()
	upload, err := rest.TableUpload(form.File, form.Answers, contracts.MaxBytes)
	if err != nil {
		return nil, err
	}

	who := access.From(ctx)
	answers, err := spreadsheet.WithRemembered(ctx, s.TableAnswers, who.Active.Unit, upload.Answers)
	if err != nil {
		return nil, err
	}

	schedule, err := contracts.ReadSchedule(ctx, upload.Name, upload.Content, answers)
	if err != nil {
		return nil, err
	}

	if schedule.BadRows == 0 && spreadsheet.CountUnanswered(schedule.Questions) == 0 {
		err := s.TableAnswers.SaveTableAnswers(ctx, who.Active.Unit, schedule.Remembered(), who.Actor().Title(),
			s.Clock.Now())
		if err != nil {
			return nil, err
		}
	}

	err = schedule.OfferCorrections()
	return rest.Answer(schedule), err
}
