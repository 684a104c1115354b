package contracts

import (
	"cmp"
	"context"
	"net/url"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// This file finds the contracts that were signed in a purchase and still have to be entered in the contract register.
// A credit code (统一社会信用代码) is the national identifier of an organisation.

// ContractAwaited is a contract that was signed in a purchase, and is not registered yet, or only
// without a credit code.
type ContractAwaited struct {
	Case        string          `json:"case"`
	Terms       contracts.Terms `json:"terms" doc:"the contract's terms, as far as the purchase knows them"`
	SignedKnown bool            `json:"signed_known,omitempty" doc:"the purchase has recorded the date on the paper, so it cannot be changed"`
	Registered  bool            `json:"registered,omitempty" doc:"the signing has registered it without the provider's credit code, so registering it again is optional"`
	Unreadable  bool            `json:"unreadable,omitempty" doc:"the purchase cannot be read, so it is unknown whether it has signed a contract, and the terms are empty"`
}

// listAwaitedContracts lists the signed contracts that the session has yet to register.
func (s *Service) listAwaitedContracts(
	ctx context.Context,
	_ *rest.None,
) (*rest.Reply[[]ContractAwaited], error) {
	list := []ContractAwaited{}
	who := access.From(ctx)
	if _, may := access.Buyer(who, ""); !may {
		return rest.Answer(list), nil
	}

	all, err := s.Contracts.Contracts(ctx)
	if err != nil {
		return nil, err
	}

	for kind, hooks := range s.Hooks {
		if hooks.SignedContract == nil {
			continue
		}

		cases, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
			return s.Reader.Cases(ctx, who.Scope, record.CaseFilter{
				Kind:  kind,
				Open:  new(true),
				After: after,
				Limit: 200,
			})
		})
		if err != nil {
			return nil, err
		}

		for _, c := range cases {
			if _, may := buyerActor(ctx, c); !may {
				continue
			}

			signed, err := hooks.SignedContract(ctx, c.Number)
			if rest := damage.Skip(ctx, err); rest != nil {
				return nil, rest
			}
			if err != nil {
				list = append(list, ContractAwaited{Case: c.Number, Unreadable: true})
			}
			if err != nil || signed == nil {
				continue
			}

			// A book dated before the earliest day for this signing belongs to an earlier, cancelled contract.
			registered := slices.ContainsFunc(all, func(o contracts.Summary) bool {
				return o.IsInForceFor(c.Number) && !o.Signed.Before(signed.Earliest)
			})

			replaceable := ""
			if registered && signed.ProviderCode == "" {
				if replaceable, err = s.findBookAwaitingCode(ctx, c.Number); err != nil {
					return nil, err
				}
			}

			if !registered || replaceable != "" {
				list = append(list, ContractAwaited{
					Case:        c.Number,
					Terms:       contracts.FromPurchase(c.Number, *signed),
					SignedKnown: signed.Earliest == signed.Signed,
					Registered:  registered,
				})
			}
		}
	}

	return rest.Answer(list), nil
}

// ContractLink returns the link from a purchase to its contract. The id is empty if the session has yet to register the
// contract, and the result is nil if there is nothing to open or register.
func (s *Service) ContractLink(ctx context.Context, kase record.Case) (*cases.CaseContract, error) {
	signedContract := s.Hooks[kase.Kind].SignedContract
	if signedContract == nil {
		return nil, nil
	}
	if id, err := s.FindContractID(ctx, kase.Number); err != nil || id != "" {
		return &cases.CaseContract{ID: id}, err
	}
	if _, may := buyerActor(ctx, kase); !may || !kase.State.Open() {
		return nil, nil
	}

	signed, err := signedContract(ctx, kase.Number)
	if err != nil || signed == nil {
		return nil, err
	}
	return &cases.CaseContract{}, nil
}

// LedgerBlockers returns a Blocker for each answer that moves the case forward, if t's stage takes its facts from
// the contract's book. Blocker.Why is set while the book lacks the entry that the stage needs; with a nil Why the
// answer is not blocked.
func (s *Service) LedgerBlockers(
	ctx context.Context, p procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	settles := s.Hooks[p.Kind].Settles
	if settles == nil {
		return nil, nil
	}

	found, err := settles(ctx, t.Case, t.Stage)
	if err != nil || found == nil {
		return nil, err
	}
	if t.Stage == purchases.RestatementStage && found.Accepts && t.Holder.Role == procedure.StreetCashier {
		found = purchases.BlockStage("", errNotBuying.Code, "更正内容涉及验收，须由街道社区办更正，请转办。")
	}

	doneOn, err := s.findDayDone(ctx, t, *found)
	if err != nil {
		return nil, err
	}

	free := cases.Blocker{Says: found.Says, Covers: found.Covers, DoneOn: doneOn, ByHand: !found.Closes}
	if found.Closes && found.Lacks != nil { // the entry only moves the task on, so the record says which it was
		entered, err := s.describeLastEntry(ctx, t.Case)
		if err != nil {
			return nil, err
		}
		free.Says = entered + free.Says
	}

	blocker := free
	if found.Lacks != nil {
		blocker = cases.Blocker{Why: found.Lacks}
		label := found.First
		if found.AwaitsHead && t.Holder.Role == procedure.StreetOffice {
			label = "查看复核进展"
		}
		if blocker.First, err = s.linkToContractBook(ctx, t.Case, label); err != nil {
			return nil, err
		}
	}

	blocked := map[procedure.Answer]cases.Blocker{}
	stage, _ := p.Stage(t.Stage)
	for _, option := range stage.Options {
		if option.Effect != procedure.Forward {
			continue
		}
		right := slices.IndexFunc(t.Answers(), func(o procedure.Option) bool { return o.Answer == found.Answer })
		switch {
		case option.Answer == found.Answer:
			blocked[option.Answer] = free
		case right >= 0 && found.Lacks == nil:
			why := procedure.Conflictf(contracts.CodePurchase, "所选结论与合同台账不符，请选择「%s」。",
				t.Answers()[right].Label)
			blocked[option.Answer] = cases.Blocker{Why: why}
		default:
			blocked[option.Answer] = blocker
		}
	}

	return blocked, nil
}

// describeLastEntry says in Chinese what was last entered in the book of a case.
func (s *Service) describeLastEntry(ctx context.Context, number string) (string, error) {
	b, err := s.loadBookOfCase(ctx, number)
	if err != nil {
		return "", err
	}
	return b.DescribeLastEntry(), nil
}

// loadBookOfCase returns the book of the contract in force of a case.
func (s *Service) loadBookOfCase(ctx context.Context, number string) (*contracts.Book, error) {
	id, err := s.FindContractID(ctx, number)
	if err != nil {
		return nil, err
	}
	return s.Contracts.Contract(ctx, id)
}

// openAmendment opens the task in which a case records an entry that by has made in the book. A cashier passes it on to
// the buyer, who keeps the case. It returns nil if the case refuses, as during a remedy, because the case asks for the
// amendment later. It returns any other error, and the request can be repeated safely.
func (s *Service) openAmendment(ctx context.Context, number, stage string, by procedure.Actor) error {
	opened, err := s.Cases.ActOnCase(ctx, rest.CallOf(ctx), number, cases.CaseAction{
		Action: procedure.ActAmend,
		Stage:  stage,
	})
	if err == nil && opened.Task != "" && by.Role == procedure.StreetCashier {
		pass := cases.TaskAction{
			Action:  procedure.ActTransfer,
			Target:  &cases.Target{Unit: by.Unit, Role: procedure.StreetOffice},
			Opinion: "合同台账中的支付记录已变更，请记入办件。",
		}
		_, err = s.Cases.ActOnTask(ctx, idempotency.ForKey("book."+idempotency.SubKey(opened.Task, "buyer")),
			opened.Task, pass)
	}

	if procedure.AsError(err) != nil {
		return nil
	}
	return err
}

// linkToContractBook returns a link to a case's contract, with label, if set, as its text. If none is registered, it
// links to registration.
func (s *Service) linkToContractBook(ctx context.Context, number, label string) (*cases.FirstStep, error) {
	id, err := s.FindContractID(ctx, number)
	if id == "" {
		return &cases.FirstStep{Label: "登记合同", Link: "/contracts/new?case=" + url.QueryEscape(number)}, err
	}
	return &cases.FirstStep{Label: cmp.Or(label, "打开合同"), Link: "/contracts/" + url.PathEscape(id)}, err
}

// FindContractID returns the id of the contract in force of a case, or "".
func (s *Service) FindContractID(ctx context.Context, number string) (string, error) {
	all, err := s.Contracts.Contracts(ctx)
	inForce := slicex.First(all, func(c contracts.Summary) bool { return c.IsInForceFor(number) })
	return inForce.ID, err
}

// LoadSignedContract returns the contract that a case has signed, or nil.
func (s *Service) LoadSignedContract(ctx context.Context, c record.Case) (*purchases.SignedContract, error) {
	return s.signedContracts.LoadCase(ctx, s.Clock.Now(), c, func() (*purchases.SignedContract, error) {
		return s.Hooks[c.Kind].SignedContract(ctx, c.Number)
	})
}
