package sim

import (
	"net/http"
	"slices"

	"gongzhi/internal/procedure"
)

// The two-person steps that one person attempts.
const (
	aloneOfficers = "alone/officers"
	AloneCount    = "alone/count"
	AloneResult   = "alone/certified result"
	AloneSupplier = "alone/supplier reset"
)

// replaceOfficers has the administrator try to become a second officer or 督查, to remove an officer, and to approve
// all that himself.
func (w *World) replaceOfficers() {
	w.TryAlone(aloneOfficers, "", func(k *Takeover) bool {
		earlier := w.proposals()
		victim := Pick(w, []*Actor{w.Auditor, w.Operator})
		w.Admin.Do(http.MethodPut, "/users/"+victim.User, Object{"disabled": true})
		w.Admin.Do(http.MethodDelete, "/posts/"+victim.PostID, nil)
		got := k.Sessions(victim.Unit, Pick(w, procedure.SeparatedRoles()))
		got = append(got, k.Sessions(DistrictCode+"-ZFB", procedure.Supervision)...)
		if len(got) > 0 || !victim.Get("/officers").OK() {
			return true
		}
		return slices.ContainsFunc(w.proposals(earlier...), func(id string) bool {
			return w.Admin.Post("/remedies/"+id+"/confirm", Object{"reason": "已核实。"}).OK()
		})
	})
}
