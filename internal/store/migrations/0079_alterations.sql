-- +goose Up

-- The events that have altered a case after the fact: corrections, earlier days, and deadlines that were moved after they had passed.
-- A projection. A row with an empty how says that an event of events_to_examine has been examined.
CREATE TABLE alterations (
    case_number TEXT COLLATE "C" NOT NULL,
    seq         BIGINT NOT NULL,
    how         TEXT COLLATE "C" NOT NULL,
    day         BIGINT NOT NULL, -- of the event, counted from 1 January 1970
    PRIMARY KEY (case_number, seq, how)
);
CREATE INDEX alterations_how ON alterations (how, day, case_number);

-- Every altered case has one of these events. When the program starts, it examines the cases in which an earlier release has recorded one.
CREATE INDEX events_to_examine ON events (case_number, seq)
    WHERE type IN ('case.corrected', 'case.migrated', 'clock.redated', 'clock.paused', 'clock.resumed')
        OR type = 'task.answered' AND data LIKE '%"happened":{%' OR type = 'stage.left' AND data LIKE '%"answer":""%';
