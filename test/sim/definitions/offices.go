package definitions

import (
	"gongzhi/internal/procedure"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

const civilOffice procedure.Role = "office.street.民政科"

// giveToOffice publishes a version in which 民政科 does all that 街道社区办 did.
func giveToOffice(w *sim.World, kind procedure.Kind) {
	var v definitions.DefinitionView
	w.Admin.Get("/definitions/" + string(kind)).Into(&v)
	v.Definition.ReplacePost(procedure.StreetOffice, civilOffice)
	if !w.Publish(DraftDefinition(w, kind, &v.Definition)) {
		w.Fatalf("template.refused", "", "%s cannot go to an office", v.Name)
	}
}

// drawOffices gives a benefit to 民政科, which gets up to two members in each street.
func drawOffices(w *sim.World, kind procedure.Kind) {
	for _, street := range w.Streets {
		for range sim.Pick(w, []int{0, 1, 2, 2}) {
			w.Appoint(street.Code, civilOffice)
		}
	}
	giveToOffice(w, kind)
}
