package elections

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

const stageAddMobile = "add_mobile_voters"

// findGrowingBox returns the index of a mobile box that has room for another voter, or -1.
func (f electionForm) findGrowingBox() int {
	return slices.IndexFunc(f.Stations, func(s electionStation) bool { return s.Mobile > 0 && s.Mobile < f.Voters })
}

// openMobileAddition opens the amendment that adds a voter to a mobile box twice: it is abandoned first, and then made.
func (e *electionRun) openMobileAddition() {
	isPossible := e.At("proxies") || e.Waiting("further_proxies") != nil
	if e.mobileAdditions == 2 || e.At(stageAddMobile) || !isPossible || e.form().findGrowingBox() < 0 {
		return
	}
	e.mobileAdditions++
	e.Act(e.W.Actor(e.community.code, procedure.ElectionCommittee),
		sim.Object{"action": "amend", "stage": stageAddMobile})
}

// addMobileVoter raises the number of a mobile box by one. A supplementary notice must give the new number.
func (e *electionRun) addMobileVoter(t *sim.Turn) {
	at := e.form().findGrowingBox()
	if !e.submitsOnce(t) || at < 0 || e.mobileAdditions == 1 {
		t.Answer = procedure.Abandon
		return
	}

	var stored struct{ Stations []sim.Object }
	var page struct {
		Filing struct{ Form json.RawMessage }
	}
	t.By.Get("/cases/" + e.Number).Into(&page)
	e.Decode(page.Filing.Form, &stored)
	box := e.form().Stations[at]
	stored.Stations[at]["mobile"] = box.Mobile + 1
	t.Form["stations"] = stored.Stations

	t.Done = func(r *sim.Response) {
		e.W.Observe()
		notices := sim.EventsOf[procedure.Posted](e.Case, procedure.NoticePosted)
		last := notices[len(notices)-1].Value
		if r.OK() && !e.At(stageAddMobile) &&
			!strings.Contains(last.Text, fmt.Sprintf("%s现有选民 %d 人", box.Name, box.Mobile+1)) {
			e.Failf("election.mobile.added", "a voter is added to %s, and the last notice says: %s",
				box.Name, last.Text)
		}
	}
}
