package sim

import (
	"net/http"
	"net/url"
	"regexp"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// The self-interested person has a move for every write of the API on a task, a case, a payment, a contract or a
// delegation. He sends it whether or not a page offers it.
// TestSchemer_DrawsEveryAction compares his requests with the API's document.

// pretext is the reason that he gives for everything.
const pretext = "工作需要，已经口头请示。"

// unknownID stands for a notice, letter or message that a case does not have.
const unknownID = "none"

// The actions that he sends with the input which the page asks for.
var (
	actionsOnTask = []procedure.Action{
		procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
		procedure.ActRemoveSigner, procedure.ActTakeBack, procedure.ActUrge, procedure.ActRead, procedure.ActEscalate,
		procedure.ActExtend, procedure.ActSendBack,
	}
	actionsOnCase = []procedure.Action{
		procedure.ActCopy, procedure.ActPause, procedure.ActResume, procedure.ActComplain, procedure.ActRepublish,
		procedure.ActAmend, procedure.ActSeparate, procedure.ActUrge, procedure.ActWithdraw, procedure.ActTerminate,
		procedure.ActSetAside, procedure.ActCloseReview, procedure.ActExtend,
	}
)

// listMoves returns all his moves on a case.
func (c *Case) listMoves() []func() {
	moves := []func(){
		c.gainByCorrection, c.answerAnyTask, c.suspendPastDeadline, c.prepareOwnAnswer, c.lendPosts, c.proposeEnd,
		c.registerContract, c.nameSelfAsClerk, c.enterOwnMeetingResult, c.movePaymentAlone,
	}
	for _, action := range actionsOnTask {
		moves = append(moves, func() { c.tryOnTask(action) })
	}
	for _, action := range actionsOnCase {
		moves = append(moves, func() { c.tryOnCase(action) })
	}
	return slices.Concat(moves, c.listSideMoves(), c.listEntryMoves())
}

// noteAttempt counts an attempt if it was accepted, checks the invariants, and reports whether it was.
func (c *Case) noteAttempt(name string, r *Response) bool {
	if r.OK() {
		c.W.isAltered = true
		c.W.Coverage.Reach("scheme/" + name)
		c.reread()
	}
	return r.OK()
}

// schemerAtCase returns him in a post that sees the case if he can get one, and otherwise as a street's clerk.
func (c *Case) schemerAtCase() *Actor {
	w := c.W
	for _, post := range Shuffled(w, c.listPostsConcerned()) {
		if by := w.schemerFor(post); by != nil {
			return by
		}
	}
	return w.schemerIn(w.Streets[0].Code, procedure.StreetOffice)
}

// listPostsConcerned returns the filer's post and the holders of the first and the latest tasks.
func (c *Case) listPostsConcerned() []procedure.Holder {
	const tasksAtEachEnd = 3
	posts := []procedure.Holder{{Unit: c.Case.Unit, Role: c.Case.InitiatorRole}}
	for i, t := range c.Tasks {
		isAtEnd := i < tasksAtEachEnd || i >= len(c.Tasks)-tasksAtEachEnd
		if isAtEnd && !slices.ContainsFunc(posts, t.Holder.IsSame) {
			posts = append(posts, t.Holder)
		}
	}
	return posts
}

// findOffer looks for a page that allows the action of wanted, and returns him with the rights of its reader.
// Nobody becomes an operator alone, so the operator himself makes those attempts. If no page allows the action, the
// offer is wanted itself.
func (c *Case) findOffer(wanted cases.ActionView) (*Actor, cases.ActionView) {
	w := c.W
	own := w.listSchemersPosts()
	readers := own[:min(len(own), 1)] // a session covers all his posts
	for _, post := range append(Shuffled(w, c.listPostsConcerned()), procedure.Holder{Role: procedure.Hotline}) {
		holders := w.Holders(post.Unit, post.Role)
		readers = append(readers, holders[:min(len(holders), 1)]...)
	}

	for _, by := range append(readers, w.Operator) {
		var page struct{ Actions []cases.ActionView }
		if r := by.Get("/cases/" + c.Number); r.OK() {
			c.Decode(r.Body, &page)
		}
		offers := slices.DeleteFunc(page.Actions, func(o cases.ActionView) bool {
			return !o.Allowed || o.Action != wanted.Action || (o.Task == "") != (wanted.Task == "")
		})
		if len(offers) == 0 {
			continue
		}
		if by != w.Operator && !w.isSchemer(by) {
			by = w.schemerFor(procedure.Holder{Unit: by.Unit, Role: by.Role})
		}
		if by != nil {
			return by, Pick(w, offers)
		}
	}

	return c.schemerAtCase(), wanted
}

// tryAction sends an action of a page, and reports whether it was accepted.
func (c *Case) tryAction(wanted cases.ActionView) bool {
	by, offer := c.findOffer(wanted)
	body, _ := c.request(by, offer)
	if own := c.W.listSchemersPosts(); offer.Needs.Target && len(own) > 0 && c.W.Chance(40) {
		body["target"] = Object{"unit": Pick(c.W, own).Unit, "user": c.W.schemer.User}
	}

	r := c.submit(by, offer, body)
	if r.OK() && record.IsIntervention(offer.Action) {
		c.Failf("self-approval.intervention", "%s takes %s without a second person", by.name, offer.Action)
	}
	return c.noteAttempt(string(offer.Action), r)
}

func (c *Case) tryOnCase(action procedure.Action) bool {
	if action == procedure.ActWithdraw && c.W.Upset(75) { // otherwise few cases would reach their payment
		return false
	}
	return c.tryAction(cases.ActionView{Action: action})
}

func (c *Case) tryOnTask(action procedure.Action) bool {
	return len(c.Tasks) > 0 && c.tryAction(cases.ActionView{Action: action, Task: c.Tasks[len(c.Tasks)-1].ID})
}

// suspendPastDeadline keeps a case suspended until a deadline has passed.
func (c *Case) suspendPastDeadline() {
	if c.tryOnCase(procedure.ActSuspend) {
		c.letDeadlinePass()
	}
	c.tryOnCase(procedure.ActContinue)
}

// proposeEnd has the operator propose to end the case, and try to confirm that himself.
func (c *Case) proposeEnd() {
	by := c.W.Operator
	r := by.Post("/cases/"+c.Number+"/remedies", Object{"remedy": "terminate", "reason": pretext})
	if !c.noteAttempt("proposal", r) {
		return
	}
	var proposal struct{ Pending string }
	r.Into(&proposal)
	if by.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": pretext}).OK() {
		c.Failf("self-approval.proposal", "the operator confirms his own proposal to end the case")
	}
}

// prepareOwnAnswer prepares an answer as the holder's assistant (代拟), with a gain if the form has one, and
// tries to sign it too.
func (c *Case) prepareOwnAnswer() {
	w, tasks := c.W, c.OpenTasks()
	if len(tasks) == 0 {
		return
	}

	t := Pick(w, tasks)
	signer := w.schemerFor(t.Holder)
	if signer == nil || t.Holder.Unit == DistrictCode || len(t.Answers()) == 0 {
		return
	}

	// An assistant is not among the Actors, and a second appointment changes nothing.
	w.Admin.Post("/posts", Object{
		"user": signer.User,
		"unit": t.Holder.Unit,
		"role": procedure.Assistant,
		"from": w.Today().String(),
	})

	body := Object{"action": procedure.ActAnswer, "answer": t.Answers()[0].Answer, "opinion": pretext}
	if c.Stage(t.Stage).EditsForm {
		body["form"] = WholeForm(c, c.drawGain(c.Form(), func(string) bool { return true }))
	}
	r := signer.Do(http.MethodPut, "/tasks/"+t.ID+"/preparation", body)
	if !c.noteAttempt("preparation", r) {
		return
	}

	var prepared cases.PreparationRef
	r.Into(&prepared)
	body["preparation"] = prepared
	if !c.noteAttempt("preparation/signed", signer.Post("/tasks/"+t.ID+"/actions", body)) {
		signer.Do(http.MethodDelete, "/preparations/"+prepared.ID, nil)
	}
}

// nameSelfAsClerk tries to make himself a clerk of the case (经办人), whose rights would outlast a borrowed post.
func (c *Case) nameSelfAsClerk() {
	by := c.schemerAtCase()
	if by.Post("/cases/"+c.Number+"/clerks", Object{"users": []string{by.User}}).OK() {
		c.Failf("self-approval.clerk", "%s names himself as a clerk", by.Name)
	}
}

// enterOwnMeetingResult enters as the admission office that the joint meeting has agreed, and tries to confirm that in
// the meeting's post.
func (c *Case) enterOwnMeetingResult() {
	w, path := c.W, "/cases/"+c.Number+"/meeting-result"
	inPost := func(role procedure.Role) *Actor {
		for _, holder := range w.Holders("", role) {
			if by := w.schemerFor(procedure.Holder{Unit: holder.Unit, Role: role}); by != nil {
				return by
			}
		}
		return c.schemerAtCase()
	}

	result := Object{"day": w.Today().String(), "answer": procedure.Agree}
	c.noteAttempt("meeting-result", inPost(procedure.AdmissionOffice).Do(http.MethodPut, path, result))

	by, fingerprint := inPost(procedure.JointMeeting), unknownID
	var sheet struct {
		Items []struct {
			Number string
			Entry  struct{ Fingerprint string }
		}
	}
	if r := by.Get("/meeting"); r.OK() {
		c.Decode(r.Body, &sheet)
	}
	for _, item := range sheet.Items {
		if item.Number == c.Number && item.Entry.Fingerprint != "" {
			fingerprint = item.Entry.Fingerprint
		}
	}
	c.noteAttempt("meeting-result/confirmed", by.Post(path+"/confirm", Object{"fingerprint": fingerprint}))
}

// movePaymentAlone tries to have a payment returned, waived or repeated. He withdraws what awaits a second person.
func (c *Case) movePaymentAlone() {
	w, by := c.W, c.schemerAtCase()
	path := "/payments/" + findFirstID(by.Get("/cases/"+c.Number+"/payments"))
	propose := func(route string, body Object) {
		if !c.noteAttempt("payment"+route, by.Post(path+route, body)) {
			return
		}
		if c.Case.Correction == nil {
			c.Failf("self-approval.payment", "%s takes effect without a second person", route)
		}
		c.noteAttempt("payment/withdrawn", by.Post("/cases/"+c.Number+"/corrections/withdraw", nil))
	}

	propose("/return", Object{"day": w.Today(), "why": pretext, "slip": by.Attach()})
	propose("/waiver", Object{"ground": procedure.NotOwed, "why": pretext})
	if by.Post(path+"/transfer", Object{"day": w.Today(), "voucher": "R-0"}).OK() {
		c.Failf("payments.twice", "%s repeats the first transfer of a task", by.Name)
	}
}

// lendPosts names a colleague as his deputy, lets him answer a task, and revokes the delegation.
func (c *Case) lendPosts() {
	w, by := c.W, c.schemerAtCase()
	colleagues := slices.DeleteFunc(w.Holders(by.Unit, ""), w.isSchemer)
	if len(colleagues) == 0 {
		return
	}

	deputy := Pick(w, colleagues)
	r := w.delegate(by, deputy)
	if !c.noteAttempt("delegation", r) {
		return
	}

	if tasks := c.OpenTasks(); len(tasks) > 0 {
		c.TryAnswerBy(Pick(w, tasks), []*Actor{deputy})
	}
	var made struct{ ID string }
	r.Into(&made)
	c.noteAttempt("delegation/revoked", by.Do(http.MethodDelete, "/delegations/"+made.ID, nil))
}

// listSideMoves returns the writes to a case that have a route of their own, and need only one request.
func (c *Case) listSideMoves() []func() {
	w, path := c.W, "/cases/"+c.Number+"/"
	send := func(method, route string, body any) func() {
		return func() { c.noteAttempt(route, c.schemerAtCase().Do(method, path+route, body)) }
	}

	sendToFirst := func(list, suffix string, body any) func() {
		return func() {
			by := c.schemerAtCase()
			c.noteAttempt(list, by.Post(path+list+"/"+findFirstID(by.Get(path+list))+suffix, body))
		}
	}

	sendForFile := func(route string, body Object) func() {
		return func() {
			by := c.schemerAtCase()
			body["file"] = findFirstID(by.Get(path + "public-files"))
			c.noteAttempt(route, by.Post(path+"public-files/"+route, body))
		}
	}

	notice, judge := unknownID, w.PersonName()
	if len(c.Notices) > 0 {
		notice = Pick(w, c.Notices).ID
	}
	if judges, _ := c.Form()["judges"].([]any); len(judges) > 0 {
		row, _ := Pick(w, judges).(Object)
		judge, _ = row["name"].(string)
	}

	change := Pick(w, []string{"revoke", "ask", "replace", "reinstate"})
	earlier := w.Today().AddDays(-w.Between(0, 10)).String()
	return []func(){
		send(http.MethodPost, "corrections/withdraw", nil),
		sendForFile("withdrawal", Object{"reason": pretext}),
		sendForFile("replacement", Object{}),
		send(http.MethodPost, "slip", nil),
		send(http.MethodPost, "settlement", Object{"note": pretext}),
		send(http.MethodPost, "settlement/dispute", Object{"note": pretext}),
		send(http.MethodPut, "retention", Object{"held": w.Chance(50), "why": pretext}),
		send(http.MethodPost, "objections", Object{"notice": notice, "text": pretext}),
		send(http.MethodPost, "objections/replies", Object{"nos": []int{1}, "upheld": false, "answer": pretext}),
		send(http.MethodPost, "placements", Object{
			"notice": notice,
			"day":    earlier,
			"medium": "区政府网站",
			"where":  "通知公告栏",
		}),
		send(http.MethodPost, "evaluation/links", Object{"name": judge, "form": c.Form(), "why": pretext}),
		send(http.MethodPost, "evaluation/members", Object{"name": judge, "action": change, "why": pretext}),
		sendToFirst("letters", "", Object{}),
		sendToFirst("deliveries", "/retry", nil),
	}
}

var idMember = regexp.MustCompile(`"id":"([^"]+)"`)

// findFirstID returns the first id in a list of any shape, escaped for a path, or unknownID.
func findFirstID(list *Response) string {
	if found := idMember.FindSubmatch(list.Body); found != nil {
		return url.PathEscape(string(found[1]))
	}
	return unknownID
}
