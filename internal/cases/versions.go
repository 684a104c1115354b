package cases

import (
	"context"

	"gongzhi/internal/procedure"
)

// StepsVersions says which version of a procedure's steps a case has, and which is the newest.
type StepsVersions struct {
	StepsVersion       int `json:"steps_version,omitempty" doc:"the version of the steps: of a case, the one that it runs; of a procedure, today's"`
	LatestStepsVersion int `json:"latest_steps_version,omitempty" doc:"the newest version of the procedure's steps, which every new case gets"`
}

// LatestSteps returns the versions for a procedure of the catalogue, which lists today's steps.
func LatestSteps(p procedure.Procedure) StepsVersions {
	latest := int(p.Versions().Latest())
	if p.Definition != "" {
		latest = p.Version
	}
	return StepsVersions{StepsVersion: latest, LatestStepsVersion: latest}
}

// StepsVersionsOf returns the versions for a case that was filed with filed. current is the procedure as the catalogue
// has it. definitionVersion counts only if that is a definition, whose steps change with each published version.
func StepsVersionsOf(current procedure.Procedure, filed procedure.Filing, definitionVersion int) StepsVersions {
	versions := LatestSteps(current)
	if current.Definition != "" {
		versions.StepsVersion = definitionVersion
	} else {
		versions.StepsVersion = int(max(filed.StepsVersion(), 1))
	}
	return versions
}

// addStepsVersions adds the version of the case's steps, and the newest one.
func (b *detailBuilder) addStepsVersions(context.Context) error {
	current, isListed := b.service.Procedure(b.loaded.Case.Kind)
	if !isListed {
		current = b.loaded.Proc
	}
	b.detail.StepsVersions = StepsVersionsOf(current, b.loaded.Filed, b.loaded.Case.Version)
	return nil
}
