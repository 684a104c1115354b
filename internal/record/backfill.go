package record

// AlteredByBackfill lists the cases in which a step was entered after its deadline, with a day within it (事后补录).
const AlteredByBackfill Alteration = "backfilled"
