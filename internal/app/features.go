package app

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/purchases"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/module"
)

// addFeatures builds the listed features' modules and connects them to the case service and the intakes. For a feature
// that is not listed, it blocks all answers in its cases and makes all reads of its data fail.
func (c *services) addFeatures(list []feature) error {
	c.intakeReads.Votes = missingFeature{}
	c.intakeReads.Electorates = missingFeature{}
	c.intakeReads.Books = missingFeature{}
	c.intakeReads.Offers = missingFeature{}
	for _, f := range list {
		m, err := f.build(c)
		if err != nil {
			return err
		}
		m.Topic.Kinds = catalog.Topic(f.name)
		c.features = append(c.features, m)
	}

	c.missing = map[procedure.Kind]bool{}
	for kind, name := range catalog.Features() {
		if c.feature(name).Name == "" {
			c.missing[kind] = true
		}
	}

	// Open cases of a missing feature wait for its return: without its checks, an answer could be unlawful.
	waiting := cases.Extension{
		Serves:   func(p procedure.Procedure) bool { return c.missing[p.Kind] },
		Blockers: blockAllAnswers,
	}
	c.cases.Extensions = append(module.Extensions(c.features), waiting)
	c.repairer.Features = c.features
	return nil
}

// feature returns the module of a feature, or the zero Module if the program lacks it.
func (c *services) feature(name string) module.Module {
	return slicex.First(c.features, func(m module.Module) bool { return m.Name == name })
}

// catalog returns the procedures. Those of a missing feature are retired: their cases can be read, and no
// new one is filed.
func (c *services) catalog() []procedure.Procedure {
	all := c.kinds.all()
	if len(c.missing) == 0 {
		return all
	}
	all = slices.Clone(all)
	for i, p := range all {
		all[i].Retired = p.Retired || c.missing[p.Kind]
	}
	return all
}

// startModules assembles the modules, unlocks the database with the installation's secret, encrypts what is still in
// plain text, and starts the modules. The order matters: the stores of the features declare what has to be encrypted.
func (a *App) startModules(ctx context.Context, c *services, list []feature) error {
	if err := c.assemble(list); err != nil {
		return err
	}

	ring, err := keyring.OpenRing(ctx, c.cfg.Keys(), c.store)
	if err != nil {
		return err
	}
	if err := c.store.EncryptWithRing(ctx, ring); err != nil {
		return err
	}

	if err := c.store.WipePlainText(ctx); err != nil { // the disk may be full: the next start tries again
		a.log.WarnContext(ctx, "people on former rolls can still be read in the files of the database", "error", err)
	}

	for _, m := range c.modules {
		if m.Close != nil {
			a.onClose(m.Name, func(context.Context) error { m.Close(); return nil })
		}
		if m.Start != nil {
			if err := m.Start(ctx); err != nil {
				return err
			}
		}
	}

	return nil
}

func errMissingFeature() *procedure.Error {
	return procedure.Errorf(procedure.Conflict, "feature.missing",
		"本系统未安装办理此类事项所需的功能，请联系系统管理员")
}

// blockAllAnswers blocks every answer of a task with the error that its feature is missing.
func blockAllAnswers(
	_ context.Context, _ procedure.Procedure, t record.Task,
) (map[procedure.Answer]cases.Blocker, error) {
	all := map[procedure.Answer]cases.Blocker{}
	for _, o := range t.Options {
		all[o.Answer] = cases.Blocker{Why: errMissingFeature()}
	}
	return all, nil
}

// missingFeature returns an error for every read of a feature that the program lacks. An empty result would be
// taken for a fact.
type missingFeature struct{}

func (missingFeature) FailedVotes(context.Context, string) ([]polls.FailedVote, error) {
	return nil, errMissingFeature()
}

func (missingFeature) TermEnds(context.Context, string) (calendar.Date, error) {
	return calendar.Date{}, errMissingFeature()
}

func (missingFeature) RulingsIn(context.Context, string) (elections.Rulings, error) {
	return nil, errMissingFeature()
}

func (missingFeature) VotersOn(context.Context, string) (int64, error) {
	return 0, errMissingFeature()
}

func (missingFeature) GroupsOn(context.Context, string) ([]string, error) {
	return nil, errMissingFeature()
}

func (missingFeature) LastPoll(context.Context, string) (elections.StationPoll, error) {
	return elections.StationPoll{}, errMissingFeature()
}

func (missingFeature) IfVoided(context.Context, string, []elections.BallotBox, bool) (elections.VoidEffect, error) {
	return "", errMissingFeature()
}

func (missingFeature) Namesakes(context.Context, string, []string) ([]elections.RollLine, error) {
	return nil, errMissingFeature()
}

func (missingFeature) Bearers(context.Context, string, []string) ([]elections.RollLine, error) {
	return nil, errMissingFeature()
}

func (missingFeature) StruckOff(context.Context, string, []string) ([]elections.RollLine, error) {
	return nil, errMissingFeature()
}

func (missingFeature) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return nil, errMissingFeature()
}

func (missingFeature) WithContracts(context.Context, string, []rules.Bought) ([]rules.Bought, error) {
	return nil, errMissingFeature()
}

func (missingFeature) ContractWithVoucher(context.Context, string, string, int) (string, error) {
	return "", errMissingFeature()
}

func (missingFeature) OpenedOffers(context.Context, string, purchases.Tender) ([]purchases.OpenedOffer, error) {
	return nil, errMissingFeature()
}

func (missingFeature) FinalPrices(context.Context, string, purchases.Tender) ([]purchases.FinalPrice, bool, error) {
	return nil, false, errMissingFeature()
}

func (missingFeature) UnregisteredLetters(context.Context, string) ([]purchases.Letter, error) {
	return nil, errMissingFeature()
}

func (missingFeature) PlacedDays(context.Context, string) (map[string]calendar.Date, error) {
	return nil, errMissingFeature()
}

func (missingFeature) PartyResult(context.Context, string) (*elections.PartyRecord, error) {
	return nil, errMissingFeature()
}

// Residents is the exception: it only saves typing in a Party election, which runs without the feature.
func (missingFeature) Residents(context.Context, string, []string) (elections.Residents, error) {
	return elections.Residents{}, nil
}
