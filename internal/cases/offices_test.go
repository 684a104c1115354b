package cases

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestTheHeadHoldsTheTaskOfAnOfficeOnlyWhileItHasNobody(t *testing.T) {
	t.Parallel()
	office := casestest.StreetOffice().InRole(procedure.OfficeRole(procedure.Street, "财政所"))
	head := casestest.StreetOffice().InRole(procedure.StreetHead)
	staffed := func(w *workplace) {
		w.Appoint("wang", office.Unit, procedure.StreetOffice)
		w.Posts[len(w.Posts)-1].Office = "财政所"
	}
	withHead := func(w *workplace) { w.Review().Holder = head }
	rule := serviceRuleOf(t, func(w *workplace) (*procedure.Holder, error) {
		loaded := w.load(t, "sun")
		return loaded.findOfficeMove(t.Context(), w.service.newSeating(loaded, "review", w.service.People), *w.Review())
	}, func(w *workplace) { w.Stage("review").Seat.Role, w.Review().Holder = office.Role, office })

	rule.gives(&head, "the office has lost its last member")
	rule.gives(nil, "it has a member", staffed)
	rule.gives(nil, "it was only added as a signer", reviewIsAdded)
	rule.gives(nil, "the task was handed to it", func(w *workplace) { w.Review().Seat = new(casestest.StreetOffice()) })
	rule.gives(nil, "the head keeps the task of the empty office", withHead)
	rule.gives(&office, "it returns to a new member", withHead, staffed)
	rule.gives(&office, "also from the head's substitute", staffed, func(w *workplace) {
		w.Review().Holder = procedure.Holder{Unit: "district", Role: procedure.GovernmentOffice}
		w.Review().Recused = &procedure.Recused{From: head}
	})
	rule.gives(
		nil,
		"not from another post",
		staffed,
		func(w *workplace) { w.Review().Holder = casestest.StreetOffice() },
	)
	rule.gives(nil, "not to a party", withHead, staffed, func(w *workplace) {
		w.NameParty(procedure.Party{User: "wang"})
	})
	rule.gives(nil, "not once the head has added a signer", withHead, staffed, func(w *workplace) {
		w.Review().State = record.TaskBlocked
	})
	rule.gives(nil, "not if he has opened the amendment", withHead, staffed, func(w *workplace) {
		w.Stage("review").Amends, w.service.Lists = &procedure.Amendment{}, waitingLists{}
	})
}

func TestTheHeadTakesOverFromAVacantPostIfSilenceEndsTheStage(t *testing.T) {
	t.Parallel()
	post := casestest.StreetOffice().InRole(procedure.StreetParty)
	head := post.InRole(procedure.StreetHead)
	rule := serviceRuleOf(t, func(w *workplace) (*procedure.Holder, error) {
		loaded := w.load(t, "sun")
		seating := w.service.newSeating(loaded, "review", w.service.People)
		return w.service.findHeadOfVacantPost(t.Context(), loaded, seating, *w.Review())
	}, func(w *workplace) {
		w.Stage("review").Silence, w.Review().Holder = procedure.Noted, post
		w.Appoint("wang", head.Unit, head.Role)
	})

	rule.gives(&head, "the post is vacant")
	rule.gives(nil, "somebody holds it", func(w *workplace) { w.Appoint("li", post.Unit, post.Role) })
	rule.gives(nil, "the case waits for it", func(w *workplace) { w.Stage("review").Silence = procedure.Duty })
	rule.gives(nil, "it was only added as a signer", reviewIsAdded)
	rule.gives(nil, "the task was handed to it", func(w *workplace) { w.Review().Seat = new(casestest.StreetOffice()) })

	ofDistrict := func(w *workplace) {
		w.Stage("review").Seat = procedure.Seat{Role: post.Role, Where: procedure.AtDistrict}
	}
	heldElsewhere := func(w *workplace) { w.Appoint("li", "district", post.Role) }
	eachSigns := func(w *workplace) { w.Stage("review").Sign = procedure.Collect }
	inTerm := func(w *workplace) {
		w.Appoint("qian", post.Unit, post.Role)
		w.Disabled = append(w.Disabled, "qian")
	}
	rule.gives(&head, "the account of the duty's only holder is disabled", ofDistrict, inTerm)
	rule.gives(nil, "no unit has the duty any more", ofDistrict)
	rule.gives(nil, "another unit has somebody for it", ofDistrict, inTerm, heldElsewhere)
	rule.gives(&head, "each unit signs for itself", ofDistrict, inTerm, heldElsewhere, eachSigns)
	rule.gives(nil, "the unit is no longer among those that sign", ofDistrict, eachSigns)
}

func TestASuccessorTakesOverFromTheHead(t *testing.T) {
	t.Parallel()
	post := casestest.StreetOffice().InRole(procedure.StreetParty)
	head := post.InRole(procedure.StreetHead)
	appointed := func(w *workplace) { w.Appoint("wang", post.Unit, post.Role) }
	rule := serviceRuleOf(t, func(w *workplace) (*procedure.Holder, error) {
		loaded := w.load(t, "sun")
		return loaded.findOfficeMove(t.Context(), w.service.newSeating(loaded, "review", w.service.People), *w.Review())
	}, func(w *workplace) {
		w.Stage("review").Silence = procedure.Noted
		w.Stage("review").Seat.Role, w.Review().Holder = post.Role, head
	})

	rule.gives(nil, "the post is still vacant")
	rule.gives(&post, "somebody is appointed", appointed)
	rule.gives(nil, "he is a party", appointed, func(w *workplace) { w.NameParty(procedure.Party{User: "wang"}) })
	rule.gives(nil, "the task was handed to the head", appointed, func(w *workplace) { w.Review().Seat = &post })
	rule.gives(nil, "the head is asked by name", appointed, func(w *workplace) { w.Review().Holder.User = "zhao" })
	rule.gives(nil, "no task of the stage falls to a head", appointed, func(w *workplace) {
		w.Stage("review").Silence = procedure.Duty
	})
	rule.gives(new(post.InRole(procedure.StreetOffice)), "a street answers a refusal", func(w *workplace) {
		w.Grant.Refuses, w.Stage("review").Seat.Role = true, procedure.DepartmentClerk
	})

	names := func(role procedure.Role) func(w *workplace) {
		return func(w *workplace) {
			review := w.Stage("review")
			review.Seat.Where = procedure.AtTarget
			review.Options = append(review.Options, procedure.Option{To: &procedure.Addressee{Role: role}})
		}
	}
	rule.gives(&post, "answers name only the post", appointed, names(post.Role))
	rule.gives(nil, "an answer may have named the head", appointed, names(post.Role), names(head.Role))
	rule.gives(nil, "an answer may have named another post", appointed, names(post.Role), names(procedure.StreetOffice))
	rule.gives(nil, "the post has a task of its own", appointed, func(w *workplace) { w.Open("review", post) })
}
