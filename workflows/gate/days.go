package gate

// BackfillIsCopied sends the superior a copy of an answer that only its earlier day makes timely.
const BackfillIsCopied ID = "a backfilled answer is copied to the superior" // next
