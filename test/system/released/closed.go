package released

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/app/demo"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/record"
	"gongzhi/server/opsapi"
	"gongzhi/test/system/systemtest"
)

// withEveryVersion is the release whose data has a case of every version of every procedure's steps.
const withEveryVersion = "4383fa5"

// useClosedCases reads, prints and corrects a closed case of every version of the steps. Where the stories have closed
// none, the operator ends a running one.
func useClosedCases(t *testing.T, w *systemtest.Town) {
	byVersion := map[string][]record.Case{}
	for _, c := range allCases(t, w) {
		name := fmt.Sprint(c.Kind, "-", stepsOf(t, w, c.Number))
		byVersion[name] = append(byVersion[name], c)
	}

	for _, p := range catalog.All() {
		if len(p.Versions()) == 0 {
			continue
		}
		for version := range p.Versions().Latest() {
			name := fmt.Sprint(p.Kind, "-", version+1)
			t.Run(name, func(t *testing.T) {
				c := closeOne(t, w, byVersion[name])
				printDocuments(t, w, c.Number)
				correctAnything(t, w, c)
			})
		}
	}
}

// closeOne returns one of some cases that is closed.
func closeOne(t *testing.T, w *systemtest.Town, all []record.Case) record.Case {
	require.NotEmpty(t, all)
	isClosed := func(c record.Case) bool { return !w.Look(t, c.Number).Case.State.Open() }
	if i := slices.IndexFunc(all, isClosed); i >= 0 {
		return all[i]
	}

	c := all[0]
	w.Intervene(t, c.Number, opsapi.CaseRemedyOrder{Remedy: ops.Terminate, Reason: "不再办理。"})
	systemtest.Eventually(t, c.Number+" is closed", systemtest.SettleLimit, func() bool { return isClosed(c) })
	return c
}

// printDocuments downloads each document that a case has issued. Every case has at least its approval form.
func printDocuments(t *testing.T, w *systemtest.Town, number string) {
	auditor := w.As(t, "audit.dou")
	var listed record.Page[documents.DocumentView]
	auditor.Get(t, "/cases/"+number+"/documents", &listed)

	issued := slices.DeleteFunc(listed.Items, func(d documents.DocumentView) bool { return d.At.IsZero() })
	require.NotEmpty(t, issued)
	for _, d := range issued {
		query := url.Values{"case": {d.Case}, "id": {d.ID}}
		path := "/documents/" + d.Kind + "/docx?" + query.Encode()
		auditor.Expect(t, http.StatusOK, request{Method: "GET", Path: path})
	}
}

// correctAnything makes the first correction that the filer of a case, or somebody who has answered in it, may make.
func correctAnything(t *testing.T, w *systemtest.Town, c record.Case) {
	users := []string{c.Initiator}
	for _, task := range w.Look(t, c.Number).Tasks {
		if isOfficial(task.ActorUser) {
			users = record.AppendOnce(users, task.ActorUser)
		}
	}

	path := "/cases/" + c.Number + "/corrections"
	for _, user := range users {
		for _, correction := range listCorrections(t, w, user, c.Number) {
			correction["reason"] = "录入时写错了。"
			if w.As(t, user).Do(t, request{Method: "POST", Path: path, Body: correction}).Status != http.StatusOK {
				continue
			}

			confirm(t, w, c.Number, procedure.Agree)
			var view corrections.CorrectionsView
			w.As(t, user).Get(t, path, &view)
			require.Nil(t, view.Pending)
			require.NotEmpty(t, view.Made)
			w.RequireWhole(t, c.Number)
			return
		}
	}
	t.Fatalf("nothing in %s can be corrected by %v", c.Number, users)
}

// listCorrections returns a request for each text, number and opinion of a case that a user is offered to correct.
func listCorrections(t *testing.T, w *systemtest.Town, user, number string) (requests []fields) {
	var view corrections.CorrectionsView
	var detail struct{ Filing struct{ Form fields } }
	w.As(t, user).Get(t, "/cases/"+number+"/corrections", &view)
	w.As(t, user).Get(t, "/cases/"+number, &detail)

	for _, f := range slices.DeleteFunc(view.Fields, func(f corrections.CorrectableField) bool { return !f.Allowed }) {
		switch value := detail.Filing.Form[f.Field].(type) {
		case string:
			requests = append(requests, fields{"values": fields{f.Field: otherText(value)}})
		case float64:
			requests = append(requests, fields{"values": fields{f.Field: value + 1}})
		}
	}
	for _, o := range view.Opinions {
		requests = append(requests, fields{"opinions": []fields{{"task": o.Task, "text": o.Text + "（更正）"}}})
	}
	return requests
}

// otherText returns the day before a date, and any other text with an addition.
func otherText(text string) string {
	if day, err := calendar.ParseDate(text); err == nil {
		return day.AddDays(-1).String()
	}
	return text + "（更正）"
}

func isOfficial(login string) bool {
	return slices.ContainsFunc(demo.People(), func(p demo.Person) bool { return p.Login == login })
}
