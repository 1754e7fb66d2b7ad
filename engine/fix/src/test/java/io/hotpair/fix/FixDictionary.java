package io.hotpair.fix;

import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.ValidationSettings;

/** Validates the fields, values and types of messages against QuickFIX/J's FIX 4.4 dictionary. */
final class FixDictionary {
  private final DataDictionary dictionary;

  FixDictionary() {
    try {
      dictionary = new DataDictionary("FIX44.xml");
    } catch (ConfigError e) {
      throw new IllegalStateException(e);
    }
  }

  /** Validates an outgoing message, given as MsgType and the body fields, delimited by |. */
  void check(String said) {
    int type = said.indexOf('|') + 1;
    String header = "49=HOTPAIR|56=ALICE|34=1|52=20261222-10:00:00.000|";
    String body = said.substring(0, type) + header + said.substring(type);
    String text = ("8=FIX.4.4|9=" + body.length() + "|" + body).replace('|', '\1');
    int sum = 1000 + (text.chars().sum() & 0xff);
    try {
      String whole = text + "10=" + Integer.toString(sum).substring(1) + '\1';
      ValidationSettings strict = new ValidationSettings();
      dictionary.validate(new Message(whole, dictionary, strict, true), strict);
    } catch (InvalidMessage
        | IncorrectTagValue
        | IncorrectDataFormat
        | FieldNotFound
        | FieldException e) {
      throw new AssertionError("FIX 4.4 does not have " + said + ": " + e.getMessage(), e);
    }
  }
}
