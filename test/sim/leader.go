package sim

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
)

// leader is somebody whose custom post only reads: the cases of a street, or those of the district.
func (w *World) leader() *Actor {
	if len(w.leaders) > 0 {
		return Pick(w, w.leaders)
	}
	calm := w.Calm
	w.Calm = true // no leader repeats these requests
	defer func() { w.Calm = calm }()
	a := w.NewPerson(DistrictCode+"-ZFB", procedure.DistrictReader)
	a.Custom = w.definePost("副区长", a.Role)
	w.leaders = append(w.leaders, w.GivePost(a))
	a = w.NewPerson(Pick(w, w.Streets).Code, procedure.UnitReader)
	a.Custom = w.definePost("党工委书记", a.Role)
	w.leaders = append(w.leaders, w.GivePost(a))
	return Pick(w, w.leaders)
}

// openToReaders matches the requests that are not GET, and either change nothing or concern only the
// sender's own account.
var openToReaders = regexp.MustCompile(
	`^/(session|attachments|delegations|contracts/schedule)|/(forecast|corrections/preview|archive\.zip)$`,
)

// tryAsLeader has a leader send an official's write just before the official does, when its input is known to fit.
// It must be refused.
func (c *Client) tryAsLeader(method, path string, body any, summary string) {
	w := c.W
	official := c.signIn != nil && !slices.ContainsFunc(w.leaders, func(a *Actor) bool { return a.Client == c })
	// The first leaders are not appointed in the middle of a unit's change, which is compared with the staff before it.
	mayAppoint := len(w.leaders) > 0 || !strings.HasPrefix(path, "/units/")
	if official && !w.racing && !w.observing && !openToReaders.MatchString(path) && w.Disturbs(3) && mayAppoint {
		w.checkLeaderRefused(w.leader().Send(method, path, body, summary))
	}
}

// showToLeader has a leader open a case and use every action on its page, allowed or not.
func (c *Case) showToLeader() {
	by := c.W.leader()
	r := by.Get("/cases/" + c.Number)
	if !r.OK() {
		return
	}
	var page cases.CaseDetail
	r.Into(&page)
	for _, o := range page.Actions {
		if o.Allowed {
			c.Failf("leader.offered", "%s is offered to %s", o.Label, by.Custom.Title)
		}
		body, _ := c.request(by, o)
		c.W.checkLeaderRefused(c.submit(by, o, body))
	}
}

func (w *World) checkLeaderRefused(r *Response) {
	w.Coverage.Reach(leaderWrites)
	if r.OK() {
		w.Fatalf("leader.writes", "", "%s is accepted from somebody who only reads", r.Request)
	}
}
